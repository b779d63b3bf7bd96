module service {
  requires io.baton.agent;
}
