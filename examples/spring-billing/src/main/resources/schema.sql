create table account (
  id                varchar(64) primary key,
  monthly_fee_cents bigint not null,
  next_charge_on    date   not null,
  balance_cents     bigint not null
);

create table payment (
  id         varchar(64) primary key,
  account_id varchar(64) not null references account,
  cents      bigint      not null
);
