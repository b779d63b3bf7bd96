// Serves plain role hooks with Fastify or Express, or handles role signals after a delay in milliseconds.
const fs = require("node:fs");

const [kind, number] = process.argv.slice(2);
const record = (line) => fs.appendFileSync(`${kind}.hooks`, `${line}\n`);
const hook = (request, response) => {
  record(`${request.params.role} ${request.headers.authorization}`);
  response.send("");
};

if (kind === "fastify") {
  require("fastify")().post("/:role", hook).listen({ host: "127.0.0.1", port: Number(number) });
} else if (kind === "express") {
  const express = require("express");
  express().use(express.json()).post("/:role", hook).listen(Number(number), "127.0.0.1");
} else {
  record(`started ${process.pid}`);
  setInterval(() => {}, 60_000);
  setTimeout(() => {
    process.on("SIGUSR1", () => record("SIGUSR1"));
    process.on("SIGUSR2", () => record("SIGUSR2"));
  }, Number(number));
}
