package io.baton.example.billing;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The web API. Every instance serves it, active or not, and its transactions are not fenced. */
@RestController
class AccountController {
  private final AccountRepository accounts;

  AccountController(AccountRepository accounts) {
    this.accounts = accounts;
  }

  /** Opens an account whose first fee is due today. */
  @PostMapping("/accounts")
  @ResponseStatus(HttpStatus.CREATED)
  Account open(@RequestParam long monthlyFeeCents) {
    String id = UUID.randomUUID().toString();
    return accounts.save(new Account(id, monthlyFeeCents, LocalDate.now(ZoneOffset.UTC)));
  }

  @GetMapping("/accounts/{id}")
  ResponseEntity<Account> get(@PathVariable String id) {
    return ResponseEntity.of(accounts.findById(id));
  }
}
