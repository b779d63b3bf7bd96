package io.baton.example.billing;

import io.baton.agent.lock.LocksUnavailableException;
import io.baton.spring.DirectRun;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Writes an extra report on request. The call waits for the job's lock, like a scheduled run. */
@RestController
class ReportController {
  private final ReportJob job;

  ReportController(ReportJob job) {
    this.job = job;
  }

  @PostMapping("/reports")
  @ResponseStatus(HttpStatus.CREATED)
  DailyReport writeNow() {
    return job.write(DirectRun.now());
  }

  /** The coordinators do not respond, or this instance is drained. */
  @ExceptionHandler
  @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
  String unavailable(LocksUnavailableException e) {
    return String.valueOf(e.getMessage());
  }
}
