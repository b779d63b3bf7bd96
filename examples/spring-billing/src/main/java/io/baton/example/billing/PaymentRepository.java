package io.baton.example.billing;

import org.springframework.data.repository.CrudRepository;

interface PaymentRepository extends CrudRepository<Payment, String> {}
