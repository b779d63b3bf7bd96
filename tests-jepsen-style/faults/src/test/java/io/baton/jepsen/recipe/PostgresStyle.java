package io.baton.jepsen.recipe;

/**
 * Configurations in the style of real ones, with which PostgreSQL itself starts. All of them allow
 * TCP logins only with SCRAM. Each machine has its own {@code /run/local}.
 */
enum PostgresStyle {
  INCLUDES(
      "echo \"work_mem = 9MB\" >host.conf",
      """
      mkdir conf.d
      cat >>postgresql.conf <<END
      include_dir 'conf.d'
      include_if_exists = 'absent.conf'
      END
      echo "include '../site.conf'" >conf.d/00-site.conf
      echo 'no valid line' | tee conf.d/.hidden.conf >conf.d/10-old.conf.dpkg-old
      printf '%s\\n' "unix_socket_directories = '/run/local'" "include '/run/local/host.conf'" >site.conf
      """,
      "current_setting('work_mem') = '9MB'"),

  /** What a restore to a point in time and a former life as a standby leave behind. */
  ALTER_SYSTEM(
      "",
      """
      echo 'wal_level = minimal' >>postgresql.conf
      cat >>postgresql.auto.conf <<END
      unix_socket_directories = '/run/local'
      wal_level = 'logical'
      hot_standby = 'off'
      synchronous_standby_names = 'ANY 2 ("east-1", east2, west)'
      primary_conninfo = 'host=''/run/local/gone'' application_name=east2'
      primary_slot_name = 'east2'
      restore_command = 'cp /run/local/archive/%f %p'
      recovery_target_time = '2020-01-01 00:00:00+00'
      recovery_target_action = 'promote'
      recovery_min_apply_delay = '1h'
      max_connections = '120'
      END
      """,
      "current_setting('wal_level') = 'logical' AND current_setting('max_connections') = '120'"),

  TLS_WITH_RELATIVE_PATHS(
      "",
      """
      mkdir tls
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db \\
        -keyout tls/db.key -out tls/db.crt
      chmod 400 tls/*
      cat >>postgresql.conf <<END
      unix_socket_directories = '/run/local'
      ssl = on
      ssl_cert_file = 'tls/db.crt'
      ssl_key_file = './tls/db.key'
      ssl_min_protocol_version = 'TLSv1.3'
      END
      sed -i 's/^host /hostssl /' pg_hba.conf
      """,
      "bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE client_port > 0"),

  SEPARATE_ACCESS_FILES(
      """
      echo 'admins nobody postgres' >ident
      echo postgres >admins
      printf '%s\\n' 'local all postgres peer map=admins' 'host all,replication @admins \\' \\
        '  samenet scram-sha-256' 'host all all all reject' >hba
      """,
      """
      rm pg_hba.conf pg_ident.conf
      cat >>postgresql.conf <<END
      unix_socket_directories = '/run/local'
      hba_file = '/run/local/hba'
      ident_file = '/run/local/ident'
      END
      """,
      "current_setting('hba_file') = '/run/local/hba'"),

  /** {@code -D} names a directory that has only the configuration, and is read-only. */
  CONFIGURATION_DIRECTORY(
      """
      cp $template/*.conf .; rm postgresql.auto.conf
      cat >>postgresql.conf <<END
      data_directory = '$PGDATA/'
      unix_socket_directories = '/run/local'
      external_pid_file = '/run/local/main.pid'
      cluster_name = '15/main: shop'
      END
      chmod a-w *.conf
      """,
      "rm postgresql.conf pg_hba.conf pg_ident.conf; chmod -R g+rX .",
      "current_setting('hba_file') = '/run/local/pg_hba.conf'"),

  TABLESPACE_AND_WAL_DISK(
      "mkdir 'fast disk' wal",
      """
      mv pg_wal/* /run/local/wal; rmdir pg_wal; ln -s /run/local/wal pg_wal
      echo "CREATE TABLESPACE fast LOCATION '/run/local/fast disk'" | postgres --single postgres
      cat >>postgresql.conf <<END
      unix_socket_directories = '/run/local'
      default_tablespace = fast
      temp_tablespaces = 'fast'
      wal_compression = on
      END
      """,
      "pg_relation_filepath('t') LIKE 'pg_tblspc/%'"),

  LOGGING_COLLECTOR(
      "",
      """
      cat >>postgresql.conf <<END
      unix_socket_directories = '/run/local'
      logging_collector = on
      log_destination = 'stderr,csvlog'
      log_directory = 'pg_log'
      log_filename = 'postgresql-%a.log'
      log_file_mode = 0640
      log_min_messages = debug1
      log_connections = on
      log_min_duration_statement = 0
      update_process_title = off
      shared_preload_libraries = 'pg_stat_statements, auto_explain'
      pg_stat_statements.track = all
      auto_explain.log_min_duration = 0
      END
      """,
      "(pg_stat_file(pg_current_logfile('csvlog'))).size > 0"),

  GERMAN(
      "localedef -i de_DE -f ISO-8859-1 ./de_DE",
      """
      printf '# Gr\\366\\337e des Puffers\\n' >>postgresql.conf
      cat >>postgresql.conf <<END
      unix_socket_directories = '/run/local'
      lc_messages = 'de_DE'
      lc_numeric = 'de_DE'
      lc_time = 'de_DE'
      datestyle = 'german, dmy'
      intervalstyle = 'iso_8601'
      timezone = 'Europe/Berlin'
      client_encoding = latin1
      END
      """,
      "current_setting('lc_messages') = 'de_DE'"),

  /** The server resolves this directory against the data directory. */
  RELATIVE_SOCKET_DIRECTORY(
      "",
      """
      cat >>postgresql.conf <<END
      unix_socket_directories = '.., /run/local'
      unix_socket_permissions = 0700
      END
      """,
      "current_setting('unix_socket_directories') LIKE '..,%'"),

  NO_SOCKET(
      "",
      "echo \"unix_socket_directories = ''\" >>postgresql.conf",
      "current_setting('unix_socket_directories') = ''"),

  ODD_SYNTAX_AND_CRLF(
      "mkdir \"it's #1\"",
      """
      cat >>postgresql.conf <<'END'
      Unix_Socket_Directories '"/run/local/it''s #1"'#no equals sign
      \tWORK_MEM='9 MB'
      wal_level=hot_standby
      max_connections = 0x78
      log_line_prefix = '%m \\'%a\\' # \\\\ '
      shop.motto = 'two\\nlines'
      END
      sed -i 's/$/\\r/' *.conf
      printf "Synchronous_Standby_Names 'gone'\\r\\nwork_mem = '8MB'" >>postgresql.auto.conf
      """,
      "current_setting('work_mem') = '8MB' AND current_setting('shop.motto') = E'two\\nlines'"),

  /** Defaults that apply to every session, and so to the recipe's. */
  STRICT_SESSIONS(
      "",
      """
      cat >>postgresql.conf <<END
      unix_socket_directories = '@shop'
      default_transaction_read_only = on
      default_transaction_isolation = serializable
      statement_timeout = 5s
      lock_timeout = 1s
      idle_session_timeout = 1s
      idle_in_transaction_session_timeout = 1s
      exit_on_error = on
      bytea_output = escape
      standard_conforming_strings = off
      backslash_quote = off
      quote_all_identifiers = on
      track_activities = off
      END
      echo "ALTER ROLE postgres SET default_transaction_isolation = 'read committed'
      CREATE ROLE writer
      ALTER ROLE writer SET default_transaction_read_only = off" |
        postgres --single -c default_transaction_read_only=off postgres
      """,
      "current_setting('bytea_output') = 'escape'");

  /** A script that runs in {@code /run/local}, with {@code $template} as a new data directory. */
  final String onEachNode;

  /** A script that runs in the first primary's data directory. */
  final String onPrimary;

  /** The rest of a {@code SELECT} that is true on a server that uses the configuration. */
  final String inEffect;

  PostgresStyle(String onEachNode, String onPrimary, String inEffect) {
    this.onEachNode = onEachNode;
    this.onPrimary = onPrimary;
    this.inEffect = inEffect;
  }
}
