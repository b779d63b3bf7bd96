package io.baton.example.billing;

import jakarta.persistence.LockModeType;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.CrudRepository;

interface AccountRepository extends CrudRepository<Account, String> {
  @Query("select id from Account where nextChargeOn <= :today order by id")
  List<String> findDueIds(LocalDate today);

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Account> findForUpdateById(String id);
}
