-- Generated: the result of these migrations on an empty SQLite database.
-- 0001-trail
-- 0002-identity
-- 0003-setting
-- 0004-file
-- 0005-job
-- 0006-unit
-- 0007-official
-- 0008-import
-- 0009-compliance
-- 0010-installation
-- 0011-audit
-- 0012-decision
-- 0013-audit-charter
-- 0014-audit-universe
-- 0015-audit-plan
-- 0016-engagement
-- 0017-independence
-- 0018-programme
-- 0019-fieldwork
-- 0020-finding
-- 0021-position
-- 0022-register
-- 0023-order
-- 0024-personnel-entry
-- 0025-certificate
-- 0026-official-circumstance
-- 0027-committee
-- 0028-meeting
-- 0029-resolution
-- 0030-oversight
-- 0031-quality-assessment
-- 0032-assessor
-- 0033-standard-evidence
-- 0034-agreement
-- 0035-appraisal
-- 0036-agreement-import
-- 0037-calibration
-- 0038-offer
-- 0039-resolution-letter
-- 0040-reports-noted
-- 0041-done-awaits-head
-- 0042-issued-paper
-- 0043-official-surname
-- 0044-finding-closed
-- 0045-official-counted
-- 0046-table-answer
-- 0047-transfer-and-keys
-- 0048-finding-edition
-- 0049-track-record
-- 0050-matrix
-- 0051-others-and-tort
-- 0052-ledger
-- 0053-ledger-result
-- 0054-docket
-- 0055-complainant
-- 0056-docket-admission
-- 0059-offer-kind
-- 0062-matter
-- 0063-telling
-- 0064-link
-- 0065-matter-entry
-- 0066-consumer-and-permission
-- 0067-standing-and-outside
-- 0068-site-visit-and-outing
-- 0069-duties
-- 0070-ethics
-- 0071-gifts-and-interests
-- 0072-openness
-- 0073-pmqa
-- 0074-development
-- 0075-liaison
-- 0076-control
-- 0077-privacy
-- 0078-retention
-- 0079-mail
-- 0080-notices
-- 0081-calendar
-- 0082-dispatch
-- 0083-search
-- 0084-sign-on
-- 0085-second-factor
-- 0086-tokens
-- 0087-edition-title
-- 0088-destroyed-docket
-- 0089-engagement-destroyed
-- 0090-destroyed-rounds
-- 0091-destroyed-duties
-- 0092-first-receipt
-- 0093-matter-bar
-- 0094-protect-petitioners
-- 0096-penalty-notes
-- 0097-typed-order-numbers
-- 0098-post-number-keys
-- 0100-ledger-result-coverage
-- 0102-missed-results
-- 0103-probation-extended-again
-- 0104-papers-follow
-- 0106-item-done-by
-- 0107-sent-reports
-- 0108-other-phone
-- 0109-engagement-numbers
-- 0110-grants-that-wait
-- 0111-former-defaults
-- 0112-paper-record
-- 0114-centre-slips
-- 0115-audit-slips
-- 0116-secret-meeting
-- 0117-true-days
-- 0121-withdrawn-entries
-- 0122-late-audit-slips
-- 0124-ledger-procurement
-- 0125-hit-explanation
-- 0126-tick-sheets
-- 0127-affirmed-independence
-- 0130-period-results
-- 0131-task-owners
-- 0132-member-acts
-- 0133-meeting-pack
-- 0134-leave
-- 0135-auditors-leave
-- 0136-former-file
-- 0137-staff-lists
-- 0138-salary-rounds
-- 0139-forecast-and-rule-changes
-- 0140-result-follow-up
-- 0141-office-lists
-- 0142-published-files
-- 0143-duties-recorded
-- 0144-trail-seals
-- 0145-mail-lease
-- 0146-alerts
-- 0147-paper-signers
-- 0148-removed-breaches
-- 0149-signed-content
-- 0150-leave-as-known
-- 0151-minutes-as-recorded
-- 0152-finding-orders
-- 0153-audit-days
-- 0154-agreed-roll-up
-- 0155-leave-exceptions
-- 0156-calendar-duties
-- 0157-result-days
-- 0158-trusted-time
-- 0159-moves
-- 0160-succession
-- 0161-roles-end-on-a-day
-- 0162-audit-carry-over
-- 0163-previous-indicator
-- 0164-pack-pages
-- 0165-rendition-retry
-- 0166-file-title
-- 0167-shared-tasks
-- 0168-table-changes
-- 0169-wording-and-originals
-- 0170-order-preamble
-- 0171-account-names
-- 0172-duty-occurrences
-- 0173-compliance-statement
-- 0174-year-of-act
-- 0175-probation-evaluation
-- 0176-committee-and-duty-dates
-- 0177-incomplete-gift-reports
-- 0178-notice-dates
-- 0179-answered-rounds
-- 0180-stated-verdicts
-- 0181-recovered-recommendations
-- 0182-centre-balances
-- 0183-signed-closing-balance
-- 0184-ethics-plan-and-typed-scores
-- 0185-development-documents
-- 0186-meeting-proceedings
-- 0187-agreement-closing
-- 0188-appraisal-screening
-- 0189-result-count-indexes
-- 0190-indexes-for-many-years
-- 0191-indexes-for-open-work
-- 0192-rescheduled-audits
-- 0193-document-drafts
-- 0194-orders-after-resolutions
-- 0195-stated-answers
-- 0196-unanswered-leave-and-meeting-questions
-- 0197-done-before-records
-- 0198-entry-date-indexes
-- 0199-second-letter-numbers
-- 0200-finding-category
-- 0201-access-follows-records
-- 0202-public-copies
-- 0203-letters-to-each-agency
-- 0204-generated-lines
-- 0205-ledger-descriptions
-- 0206-stated-pay-and-former-category
-- 0207-former-response-due-date
-- 0208-request-facts
-- 0209-one-signature-table
-- 0210-drop-former-signatures
-- 0211-copies-for-signing
-- 0212-record-signatures
-- 0213-drop-record-signature-lines
-- 0214-facts-of-pending-requests
-- 0215-invariants-and-proposed-texts
-- 0216-finding-receipts
-- 0217-verdict-reason
-- 0218-engagement-agencies
-- 0219-follow-up-rounds
-- 0220-annual-report-main-findings
-- 0221-actual-days
-- 0222-saved-reports
-- 0223-agenda-annex
-- 0224-reminders

CREATE TABLE IF NOT EXISTS event (
  id text not null primary key check (length(id) = 26),
  at text not null,
  account_id text check (length(account_id) = 26),
  actor text not null check (length(actor) <= 255 and substr(actor, -1) <> ' '),
  acting_for text check (length(acting_for) <= 255 and substr(acting_for, -1) <> ' '),
  type text not null check (length(type) <= 255 and substr(type, -1) <> ' '),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) <= 255 and substr(subject_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  address text check (length(address) <= 255 and substr(address, -1) <> ' '),
  request_id text check (length(request_id) <= 255 and substr(request_id, -1) <> ' '),
  payload_hash text check (length(payload_hash) = 64)
, mac text check (length(mac) <= 255 and substr(mac, -1) <> ' ')) strict, without rowid;

CREATE INDEX event_subject on event (subject, subject_id, id);

CREATE INDEX event_account on event (account_id, id);

CREATE INDEX event_type on event (type, id);

CREATE TABLE IF NOT EXISTS event_payload (
  event_id text not null primary key check (length(event_id) = 26),
  salt text not null check (length(salt) <= 255 and substr(salt, -1) <> ' '),
  body text not null,
  foreign key (event_id) references event (id)
) strict, without rowid;

CREATE TABLE IF NOT EXISTS submission (
  id text not null primary key check (length(id) = 26),
  account_id text check (length(account_id) = 26),
  at text not null,
  location text check (length(location) <= 255 and substr(location, -1) <> ' ')
) strict;

CREATE TRIGGER event_no_update before update on event for each row begin select raise(abort, 'event is append-only'); end;

CREATE TRIGGER event_no_delete before delete on event for each row begin select raise(abort, 'event is append-only'); end;

CREATE TRIGGER event_no_replace before insert on event
     when exists (select 1 from event where id = new.id) begin select raise(abort, 'event is append-only'); end;

CREATE TRIGGER event_payload_no_update before update on event_payload for each row begin select raise(abort, 'event_payload is append-only'); end;

CREATE TRIGGER event_payload_no_replace before insert on event_payload
     when exists (select 1 from event_payload where event_id = new.event_id) begin select raise(abort, 'event_payload is append-only'); end;

CREATE TABLE IF NOT EXISTS account (
  id text not null primary key check (length(id) = 26),
  account_name text not null check (length(account_name) <= 255 and substr(account_name, -1) <> ' '),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  password_hash text check (substr(password_hash, -1) <> ' '),
  official_id text check (length(official_id) = 26),
  lang text not null check (length(lang) <= 255 and substr(lang, -1) <> ' '),
  access_version integer not null check (typeof(access_version) in ('integer', 'null')),
  created_at text not null,
  last_sign_in_at text,
  closed_at text,
  version integer not null, closed_on text check (closed_on like '____-__-__'),
  constraint account_by_name unique (account_name),
  constraint account_by_official unique (official_id)
) strict;

CREATE TABLE IF NOT EXISTS session (
  id text not null primary key check (length(id) = 26),
  token_hash text not null check (length(token_hash) = 64),
  account_id text not null check (length(account_id) = 26),
  created_at text not null,
  last_seen_at text not null,
  address text check (length(address) <= 255 and substr(address, -1) <> ' '),
  agent text check (length(agent) <= 255 and substr(agent, -1) <> ' '), awaits_second integer check (awaits_second in (0, 1)), proven_at text, app_version integer check (typeof(app_version) in ('integer', 'null')),
  foreign key (account_id) references account (id),
  constraint session_by_token unique (token_hash)
) strict;

CREATE INDEX session_by_account on session (account_id, last_seen_at);

CREATE TABLE IF NOT EXISTS role_grant (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  role text not null check (length(role) <= 255 and substr(role, -1) <> ' '),
  scope_kind text not null check (length(scope_kind) <= 255 and substr(scope_kind, -1) <> ' '),
  scope_id text check (length(scope_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  granted_by text check (length(granted_by) = 26),
  granted_at text not null,
  awaits_second integer not null check (awaits_second in (0, 1)),
  waived text check (length(waived) <= 255 and substr(waived, -1) <> ' '),
  confirmed_by text check (length(confirmed_by) = 26),
  confirmed_at text,
  revoked_by text check (length(revoked_by) = 26),
  revoked_at text,
  reason text check (substr(reason, -1) <> ' '),
  version integer not null, ended_on text check (ended_on like '____-__-__'),
  foreign key (account_id) references account (id)
) strict;

CREATE INDEX role_grant_by_account on role_grant (account_id);

CREATE INDEX role_grant_by_scope on role_grant (scope_id, role);

CREATE TABLE IF NOT EXISTS account_link (
  id text not null primary key check (length(id) = 26),
  token_hash text not null check (length(token_hash) = 64),
  account_id text not null check (length(account_id) = 26),
  created_by text check (length(created_by) = 26),
  created_at text not null,
  expires_at text not null,
  awaits_second integer not null check (awaits_second in (0, 1)),
  confirm_role text check (length(confirm_role) <= 255 and substr(confirm_role, -1) <> ' '),
  waived text check (length(waived) <= 255 and substr(waived, -1) <> ' '),
  confirmed_by text check (length(confirmed_by) = 26),
  confirmed_at text,
  used_at text,
  ended_at text,
  version integer not null,
  foreign key (account_id) references account (id),
  constraint account_link_by_token unique (token_hash)
) strict;

CREATE INDEX account_link_by_account on account_link (account_id);

CREATE TABLE IF NOT EXISTS sign_in_failure (
  key_hash text not null primary key check (length(key_hash) = 64),
  failures integer not null check (typeof(failures) in ('integer', 'null')),
  last_at text not null,
  wait_until text not null
) strict;

CREATE TABLE IF NOT EXISTS setting (
  id text not null primary key check (length(id) = 26),
  setting_key text not null check (length(setting_key) <= 255 and substr(setting_key, -1) <> ' '),
  value text not null,
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  version integer not null,
  set_by text check (length(set_by) = 26),
  set_by_name text not null check (length(set_by_name) <= 255 and substr(set_by_name, -1) <> ' '),
  set_at text not null,
  reason text check (substr(reason, -1) <> ' '),
  constraint setting_by_key unique (setting_key, version)
) strict;

CREATE TABLE IF NOT EXISTS holiday_change (
  id text not null primary key check (length(id) = 26),
  day text not null check (day like '____-__-__'),
  verb text not null check (length(verb) <= 255 and substr(verb, -1) <> ' '),
  name text check (length(name) <= 255 and substr(name, -1) <> ' '),
  version integer not null,
  set_by text check (length(set_by) = 26),
  set_by_name text not null check (length(set_by_name) <= 255 and substr(set_by_name, -1) <> ' '),
  set_at text not null,
  reason text check (substr(reason, -1) <> ' '),
  constraint holiday_change_by_day unique (day, version)
) strict;

CREATE TABLE IF NOT EXISTS holiday_year (
  id text not null primary key check (length(id) = 26),
  year integer not null check (typeof(year) in ('integer', 'null')),
  set_by text check (length(set_by) = 26),
  set_by_name text not null check (length(set_by_name) <= 255 and substr(set_by_name, -1) <> ' '),
  set_at text not null,
  reason text check (substr(reason, -1) <> ' ')
) strict;

CREATE TRIGGER setting_no_update before update on setting for each row begin select raise(abort, 'setting is append-only'); end;

CREATE TRIGGER setting_no_delete before delete on setting for each row begin select raise(abort, 'setting is append-only'); end;

CREATE TRIGGER setting_no_replace before insert on setting
     when exists (select 1 from setting where id = new.id) begin select raise(abort, 'setting is append-only'); end;

CREATE TRIGGER holiday_change_no_update before update on holiday_change for each row begin select raise(abort, 'holiday_change is append-only'); end;

CREATE TRIGGER holiday_change_no_delete before delete on holiday_change for each row begin select raise(abort, 'holiday_change is append-only'); end;

CREATE TRIGGER holiday_change_no_replace before insert on holiday_change
     when exists (select 1 from holiday_change where id = new.id) begin select raise(abort, 'holiday_change is append-only'); end;

CREATE TRIGGER holiday_year_no_update before update on holiday_year for each row begin select raise(abort, 'holiday_year is append-only'); end;

CREATE TRIGGER holiday_year_no_delete before delete on holiday_year for each row begin select raise(abort, 'holiday_year is append-only'); end;

CREATE TRIGGER holiday_year_no_replace before insert on holiday_year
     when exists (select 1 from holiday_year where id = new.id) begin select raise(abort, 'holiday_year is append-only'); end;

CREATE TABLE IF NOT EXISTS file (
  id text not null primary key check (length(id) = 26),
  name text not null check (substr(name, -1) <> ' '),
  media_type text not null check (length(media_type) <= 255 and substr(media_type, -1) <> ' '),
  size integer not null check (typeof(size) in ('integer', 'null')),
  sha256 text not null check (length(sha256) = 64),
  chunks integer not null check (typeof(chunks) in ('integer', 'null')),
  sealed integer not null check (sealed in (0, 1)),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) <= 255 and substr(subject_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  stored_by text check (length(stored_by) = 26),
  stored_by_name text not null check (length(stored_by_name) <= 255 and substr(stored_by_name, -1) <> ' '),
  stored_at text not null,
  expires_at text
, replaced_by text check (length(replaced_by) = 26), category text check (length(category) <= 60 and substr(category, -1) <> ' '), title text check (substr(title, -1) <> ' ')) strict;

CREATE INDEX file_by_subject on file (subject, subject_id, id);

CREATE INDEX file_by_expiry on file (expires_at);

CREATE TABLE IF NOT EXISTS file_chunk (
  file_id text not null check (length(file_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  bytes blob not null,
  primary key (file_id, position),
  foreign key (file_id) references file (id)
) strict;

CREATE TABLE IF NOT EXISTS job (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 255 and substr(kind, -1) <> ' '),
  state text not null check (length(state) <= 255 and substr(state, -1) <> ' '),
  payload text not null,
  result text,
  error text,
  progress integer not null check (typeof(progress) in ('integer', 'null')),
  said text,
  account_id text check (length(account_id) = 26),
  slot text check (length(slot) <= 255 and substr(slot, -1) <> ' '),
  created_at text not null,
  run_at text not null,
  lease_until text,
  leased_by text check (length(leased_by) = 26),
  attempts integer not null check (typeof(attempts) in ('integer', 'null')),
  finished_at text,
  constraint job_by_slot unique (slot)
) strict;

CREATE INDEX job_by_state on job (state, run_at);

CREATE INDEX job_by_account on job (account_id, id);

CREATE TABLE IF NOT EXISTS unit (
  id text not null primary key check (length(id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  abbreviation text check (length(abbreviation) <= 255 and substr(abbreviation, -1) <> ' '),
  parent_id text check (length(parent_id) = 26),
  reports_to_id text check (length(reports_to_id) = 26),
  province_id text not null check (length(province_id) = 26),
  ministry text not null check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  opened_on text check (opened_on like '____-__-__'),
  closed_on text check (closed_on like '____-__-__'),
  version integer not null, phone text check (length(phone) <= 60 and substr(phone, -1) <> ' '),
  foreign key (parent_id) references unit (id),
  foreign key (reports_to_id) references unit (id),
  foreign key (province_id) references unit (id),
  constraint unit_by_abbreviation unique (abbreviation)
) strict;

CREATE INDEX unit_by_parent on unit (parent_id);

CREATE INDEX unit_by_reports_to on unit (reports_to_id);

CREATE INDEX unit_by_name on unit (name);

CREATE TABLE IF NOT EXISTS unit_state (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  valid_from text check (valid_from like '____-__-__'),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  abbreviation text check (length(abbreviation) <= 255 and substr(abbreviation, -1) <> ' '),
  parent_id text check (length(parent_id) = 26),
  reports_to_id text check (length(reports_to_id) = 26),
  ministry text not null check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  closed integer not null check (closed in (0, 1)),
  merged_into_id text check (length(merged_into_id) = 26),
  recorded_at text not null,
  superseded_at text,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX unit_state_by_unit on unit_state (unit_id, valid_from);

CREATE INDEX unit_state_by_merger on unit_state (merged_into_id);

CREATE TABLE IF NOT EXISTS official (
  id text not null primary key check (length(id) = 26),
  national_id_sealed text not null check (substr(national_id_sealed, -1) <> ' '),
  national_id_index text not null check (length(national_id_index) = 64),
  title text not null check (length(title) <= 60 and substr(title, -1) <> ' '),
  first_name text not null check (length(first_name) <= 255 and substr(first_name, -1) <> ' '),
  surname text not null check (length(surname) <= 255 and substr(surname, -1) <> ' '),
  sort_key text not null check (length(sort_key) <= 255 and substr(sort_key, -1) <> ' '),
  search_text text not null check (length(search_text) <= 255 and substr(search_text, -1) <> ' '),
  shelf integer not null check (typeof(shelf) in ('integer', 'null')),
  former_names text check (length(former_names) <= 255 and substr(former_names, -1) <> ' '),
  birth_date text not null check (birth_date like '____-__-__'),
  entered_on text not null check (entered_on like '____-__-__'),
  personnel_type text not null check (length(personnel_type) <= 60 and substr(personnel_type, -1) <> ' '),
  position_id text check (length(position_id) = 26),
  position_number text check (length(position_number) <= 255 and substr(position_number, -1) <> ' '),
  position_title text check (length(position_title) <= 255 and substr(position_title, -1) <> ' '),
  position_type text check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  position_level text check (length(position_level) <= 60 and substr(position_level, -1) <> ' '),
  position_since text check (position_since like '____-__-__'),
  unit_id text not null check (length(unit_id) = 26),
  salary integer check (typeof(salary) in ('integer', 'null')),
  education text check (length(education) <= 255 and substr(education, -1) <> ' '),
  phone text check (length(phone) <= 255 and substr(phone, -1) <> ' '),
  email text check (length(email) <= 255 and substr(email, -1) <> ' '),
  status text not null check (length(status) <= 60 and substr(status, -1) <> ' '),
  retires_on text check (retires_on like '____-__-__'),
  on_probation_since text check (on_probation_since like '____-__-__'),
  probation_evaluations integer not null check (typeof(probation_evaluations) in ('integer', 'null')),
  probation_extended integer not null check (probation_extended in (0, 1)),
  absent_since text check (absent_since like '____-__-__'),
  absence_excused integer check (absence_excused in (0, 1)),
  disciplinary_case_opened_on text check (disciplinary_case_opened_on like '____-__-__'),
  created_at text not null,
  changed_at text not null,
  version integer not null, probation_extended_again integer check (probation_extended_again in (0, 1)), sex text check (length(sex) <= 60 and substr(sex, -1) <> ' '), is_elsewhere integer check (is_elsewhere in (0, 1)), no_disciplinary_case integer check (no_disciplinary_case in (0, 1)),
  foreign key (unit_id) references unit (id),
  constraint official_by_national_id unique (national_id_index)
) strict;

CREATE INDEX official_by_name on official (sort_key, id, unit_id, personnel_type, position_type, position_level, status);

CREATE INDEX official_by_shelf on official (shelf, sort_key, id, unit_id, search_text);

CREATE INDEX official_by_unit on official (unit_id, sort_key, id, personnel_type, position_type, position_level, status);

CREATE INDEX official_by_kind on official (unit_id, personnel_type, position_type, position_level, status);

CREATE INDEX official_by_position on official (position_number);

CREATE TABLE IF NOT EXISTS official_trigram (
  trigram integer not null check (typeof(trigram) in ('integer', 'null')),
  id text not null check (length(id) = 26),
  shelves blob not null,
  primary key (trigram, id)
) strict, without rowid;

CREATE INDEX official_trigram_by_id on official_trigram (id);

CREATE TABLE IF NOT EXISTS official_posting (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  valid_from text check (valid_from like '____-__-__'),
  pending integer not null check (pending in (0, 1)),
  recorded_at text not null,
  superseded_at text,
  position_id text check (length(position_id) = 26),
  position_number text check (length(position_number) <= 255 and substr(position_number, -1) <> ' '),
  position_title text check (length(position_title) <= 255 and substr(position_title, -1) <> ' '),
  position_type text check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  position_level text check (length(position_level) <= 60 and substr(position_level, -1) <> ' '),
  position_since text check (position_since like '____-__-__'),
  unit_id text not null check (length(unit_id) = 26), line_id text check (length(line_id) = 26), former_personnel_type text check (length(former_personnel_type) <= 60 and substr(former_personnel_type, -1) <> ' '),
  foreign key (official_id) references official (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX official_posting_by_official on official_posting (official_id, valid_from, id, superseded_at);

CREATE INDEX official_posting_by_unit on official_posting (unit_id);

CREATE INDEX official_posting_by_post on official_posting (position_id, official_id);

CREATE INDEX official_posting_pending on official_posting (pending, valid_from);

CREATE TABLE IF NOT EXISTS official_salary (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  valid_from text check (valid_from like '____-__-__'),
  pending integer not null check (pending in (0, 1)),
  recorded_at text not null,
  superseded_at text,
  salary integer check (typeof(salary) in ('integer', 'null')), line_id text check (length(line_id) = 26),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX official_salary_by_official on official_salary (official_id, valid_from, id, superseded_at);

CREATE INDEX official_salary_pending on official_salary (pending, valid_from);

CREATE TABLE IF NOT EXISTS official_status (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  valid_from text check (valid_from like '____-__-__'),
  pending integer not null check (pending in (0, 1)),
  recorded_at text not null,
  superseded_at text,
  status text not null check (length(status) <= 60 and substr(status, -1) <> ' '), is_elsewhere integer check (is_elsewhere in (0, 1)),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX official_status_by_official on official_status (official_id, valid_from, id, superseded_at);

CREATE INDEX official_status_pending on official_status (pending, valid_from);

CREATE TABLE IF NOT EXISTS import (
  id text not null primary key check (length(id) = 26),
  file_name text not null check (substr(file_name, -1) <> ' '),
  file_id text check (length(file_id) = 26),
  account_id text check (length(account_id) = 26),
  account_name text not null check (length(account_name) <= 255 and substr(account_name, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  job_id text check (length(job_id) = 26),
  rows_read integer not null check (typeof(rows_read) in ('integer', 'null')),
  created integer not null check (typeof(created) in ('integer', 'null')),
  changed integer not null check (typeof(changed) in ('integer', 'null')),
  unchanged integer not null check (typeof(unchanged) in ('integer', 'null')),
  refused integer not null check (typeof(refused) in ('integer', 'null')),
  warned integer not null check (typeof(warned) in ('integer', 'null')),
  columns_changed integer not null check (typeof(columns_changed) in ('integer', 'null')),
  columns_refused integer not null check (typeof(columns_refused) in ('integer', 'null')),
  problems text,
  warnings text,
  touched text,
  uploaded_at text not null,
  read_at text,
  applied_at text,
  applied_by_name text check (length(applied_by_name) <= 255 and substr(applied_by_name, -1) <> ' '),
  reversed_at text,
  reversed_by_name text check (length(reversed_by_name) <= 255 and substr(reversed_by_name, -1) <> ' '),
  expires_at text not null,
  version integer not null
, sheets text check (substr(sheets, -1) <> ' ')) strict;

CREATE INDEX import_by_account on import (account_id, id);

CREATE INDEX import_by_unit on import (unit_id, id);

CREATE INDEX import_by_expiry on import (expires_at);

CREATE TABLE IF NOT EXISTS import_row (
  import_id text not null check (length(import_id) = 26),
  sheet_row integer not null check (typeof(sheet_row) in ('integer', 'null')),
  outcome text not null check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  columns_touched integer not null check (typeof(columns_touched) in ('integer', 'null')),
  official_id text check (length(official_id) = 26),
  official_version integer check (typeof(official_version) in ('integer', 'null')),
  content blob not null,
  primary key (import_id, sheet_row),
  foreign key (import_id) references import (id)
) strict;

CREATE INDEX import_row_by_outcome on import_row (import_id, outcome, sheet_row, columns_touched);

CREATE TABLE IF NOT EXISTS rule_result_past (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  outcome text not null check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  since text not null check (since like '____-__-__'),
  version_from text check (version_from like '____-__-__'),
  fingerprint text check (length(fingerprint) <= 60 and substr(fingerprint, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  next_on text check (next_on like '____-__-__'),
  grounds text not null,
  as_of text not null check (as_of like '____-__-__'),
  became text check (length(became) <= 60 and substr(became, -1) <> ' '),
  ended_on text not null check (ended_on like '____-__-__'),
  recorded_at text not null
, missed integer check (missed in (0, 1)), counts_on text check (counts_on like '____-__-__'), urgency integer check (typeof(urgency) in ('integer', 'null')), occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '), late integer check (late in (0, 1))) strict;

CREATE INDEX rule_result_past_by_record on rule_result_past (subject, subject_id, rule_id, id);

CREATE TRIGGER rule_result_past_no_replace before insert on rule_result_past
     when exists (select 1 from rule_result_past where id = new.id) begin select raise(abort, 'rule_result_past is append-only'); end;

CREATE TABLE IF NOT EXISTS checked_day (
  day text not null primary key check (day like '____-__-__'),
  checked_at text not null
) strict;

CREATE TABLE IF NOT EXISTS check_pending (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text check (length(subject_id) = 26),
  marked_at text not null
, marked_by text check (length(marked_by) = 26)) strict;

CREATE TABLE IF NOT EXISTS check_state (
  name text not null primary key check (length(name) <= 60 and substr(name, -1) <> ' '),
  law text not null,
  as_of text check (as_of like '____-__-__'),
  first_on text check (first_on like '____-__-__'),
  checked_at text,
  subjects integer not null check (typeof(subjects) in ('integer', 'null')),
  turn integer not null check (typeof(turn) in ('integer', 'null'))
, forecast_on text check (forecast_on like '____-__-__'), forecast_until text check (forecast_until like '____-__-__')) strict;

CREATE TABLE IF NOT EXISTS office_parameter (
  id text not null primary key check (length(id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  name text not null check (length(name) <= 60 and substr(name, -1) <> ' '),
  value text check (length(value) <= 60 and substr(value, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  set_by text check (length(set_by) = 26),
  set_by_name text not null check (length(set_by_name) <= 255 and substr(set_by_name, -1) <> ' '),
  set_at text not null,
  reason text not null check (substr(reason, -1) <> ' '),
  version integer not null,
  constraint office_parameter_by_name unique (rule_id, name, version)
) strict;

CREATE TRIGGER office_parameter_no_update before update on office_parameter for each row begin select raise(abort, 'office_parameter is append-only'); end;

CREATE TRIGGER office_parameter_no_delete before delete on office_parameter for each row begin select raise(abort, 'office_parameter is append-only'); end;

CREATE TRIGGER office_parameter_no_replace before insert on office_parameter
     when exists (select 1 from office_parameter where id = new.id) begin select raise(abort, 'office_parameter is append-only'); end;

CREATE TABLE IF NOT EXISTS installation (
  fact text not null primary key check (length(fact) <= 255 and substr(fact, -1) <> ' '),
  mark text not null check (length(mark) = 64)
) strict;

CREATE TABLE IF NOT EXISTS auditor_duty (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  what text not null check (length(what) <= 255 and substr(what, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX auditor_duty_by_official on auditor_duty (official_id, from_day);

CREATE TABLE IF NOT EXISTS auditor_training (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  topic text not null check (length(topic) <= 255 and substr(topic, -1) <> ' '),
  held_on text not null check (held_on like '____-__-__'),
  minutes integer not null check (typeof(minutes) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX auditor_training_by_official on auditor_training (official_id, held_on);

CREATE TABLE IF NOT EXISTS auditor_acknowledgement (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  acknowledged_on text not null check (acknowledged_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX auditor_acknowledgement_by_official on auditor_acknowledgement (official_id, acknowledged_on);

CREATE TABLE IF NOT EXISTS independence_confirmation (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  confirmed_on text not null check (confirmed_on like '____-__-__'),
  limits text check (substr(limits, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX independence_confirmation_by_unit on independence_confirmation (unit_id, confirmed_on);

CREATE TABLE IF NOT EXISTS mandate (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  office text not null check (length(office) <= 60 and substr(office, -1) <> ' '),
  account_id text not null check (length(account_id) = 26),
  position text not null check (length(position) <= 255 and substr(position, -1) <> ' '),
  matters text,
  amount_limit integer check (typeof(amount_limit) in ('integer', 'null')),
  unit_id text not null check (length(unit_id) = 26),
  agencies text not null,
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  order_number text not null check (length(order_number) <= 255 and substr(order_number, -1) <> ' '),
  ordered_on text not null check (ordered_on like '____-__-__'),
  order_id text check (length(order_id) = 26),
  recorded_by text check (length(recorded_by) = 26),
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  recorded_at text not null,
  awaits_second integer not null check (awaits_second in (0, 1)),
  confirmed_by text check (length(confirmed_by) = 26),
  confirmed_by_name text check (length(confirmed_by_name) <= 255 and substr(confirmed_by_name, -1) <> ' '),
  confirmed_at text,
  ended_on text check (ended_on like '____-__-__'),
  version integer not null,
  foreign key (account_id) references account (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX mandate_by_account on mandate (account_id, from_day);

CREATE INDEX mandate_by_office on mandate (office, from_day);

CREATE INDEX mandate_by_order on mandate (order_id);

CREATE TABLE IF NOT EXISTS decision (
  id text not null primary key check (length(id) = 26),
  matter text not null check (length(matter) <= 60 and substr(matter, -1) <> ' '),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  amount integer check (typeof(amount) in ('integer', 'null')),
  content text not null,
  content_hash text not null check (length(content_hash) = 64),
  names text,
  note text check (substr(note, -1) <> ' '),
  proposed_by text check (length(proposed_by) = 26),
  proposed_by_name text not null check (length(proposed_by_name) <= 255 and substr(proposed_by_name, -1) <> ' '),
  proposed_at text not null,
  proposed_on text not null check (proposed_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  closed_at text,
  closed_on text check (closed_on like '____-__-__'),
  version integer not null, differences text, to_amend_since text check (to_amend_since like '____-__-__'), facts text,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX decision_by_subject on decision (subject, subject_id);

CREATE INDEX decision_by_proposer on decision (proposed_by, state);

CREATE TABLE IF NOT EXISTS decision_step (
  id text not null primary key check (length(id) = 26),
  decision_id text not null check (length(decision_id) = 26),
  place integer not null check (typeof(place) in ('integer', 'null')),
  round integer not null check (typeof(round) in ('integer', 'null')),
  office text not null check (length(office) <= 60 and substr(office, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  matter text not null check (length(matter) <= 60 and substr(matter, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  amount integer check (typeof(amount) in ('integer', 'null')),
  proposed_by text check (length(proposed_by) = 26),
  since text,
  since_on text check (since_on like '____-__-__'),
  outcome text check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  words text check (substr(words, -1) <> ' '),
  returned_to integer check (typeof(returned_to) in ('integer', 'null')),
  signed_by text check (length(signed_by) = 26),
  signature_id text check (length(signature_id) = 26),
  foreign key (decision_id) references decision (id)
) strict;

CREATE INDEX decision_step_by_decision on decision_step (decision_id, round, place);

CREATE INDEX decision_step_by_office on decision_step (state, office);

CREATE TABLE IF NOT EXISTS decision_reading (
  decision_id text not null check (length(decision_id) = 26),
  account_id text not null check (length(account_id) = 26),
  read_at text not null,
  primary key (decision_id, account_id),
  foreign key (decision_id) references decision (id)
) strict, without rowid;

CREATE TABLE IF NOT EXISTS audit_charter (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  text text not null check (substr(text, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  approved_by text check (length(approved_by) <= 60 and substr(approved_by, -1) <> ' '),
  decision_id text check (length(decision_id) = 26),
  published_on text check (published_on like '____-__-__'),
  published_letter text check (length(published_letter) <= 255 and substr(published_letter, -1) <> ' '),
  reviewed_on text check (reviewed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint audit_charter_edition unique (unit_id, edition)
) strict;

CREATE TABLE IF NOT EXISTS audit_charter_review (
  id text not null primary key check (length(id) = 26),
  charter_id text not null check (length(charter_id) = 26),
  reviewed_on text not null check (reviewed_on like '____-__-__'),
  result text not null check (length(result) <= 60 and substr(result, -1) <> ' '),
  note text check (substr(note, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  foreign key (charter_id) references audit_charter (id)
) strict;

CREATE INDEX audit_charter_review_by_charter on audit_charter_review (charter_id, reviewed_on);

CREATE TABLE IF NOT EXISTS planning_basis (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  from_year integer not null check (typeof(from_year) in ('integer', 'null')),
  scale integer not null check (typeof(scale) in ('integer', 'null')),
  high_from integer not null check (typeof(high_from) in ('integer', 'null')),
  factors text not null,
  sources text not null,
  reason text not null check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX planning_basis_by_unit on planning_basis (unit_id, from_year);

CREATE TABLE IF NOT EXISTS auditable (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  agency_id text not null check (length(agency_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  sort_key text not null check (length(sort_key) <= 255 and substr(sort_key, -1) <> ' '),
  budget_source text check (length(budget_source) <= 60 and substr(budget_source, -1) <> ' '),
  within_remit integer not null check (within_remit in (0, 1)),
  budget integer check (typeof(budget) in ('integer', 'null')),
  disbursed integer check (typeof(disbursed) in ('integer', 'null')),
  contract text check (length(contract) <= 255 and substr(contract, -1) <> ' '),
  detail text check (substr(detail, -1) <> ' '),
  last_audited_on text check (last_audited_on like '____-__-__'),
  open_findings integer not null check (typeof(open_findings) in ('integer', 'null')),
  copied_from text check (length(copied_from) = 26),
  last_risk integer check (typeof(last_risk) in ('integer', 'null')),
  risk integer check (typeof(risk) in ('integer', 'null')),
  assessors integer not null check (typeof(assessors) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, origin_id text check (length(origin_id) = 26), carried_from_year integer check (typeof(carried_from_year) in ('integer', 'null')), carried_reason text check (substr(carried_reason, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX auditable_in_order on auditable (unit_id, fiscal_year, sort_key, id);

CREATE INDEX auditable_by_risk on auditable (unit_id, fiscal_year, risk, id);

CREATE INDEX auditable_by_agency on auditable (unit_id, fiscal_year, agency_id, sort_key, id);

CREATE TABLE IF NOT EXISTS risk_opinion (
  id text not null primary key check (length(id) = 26),
  auditable_id text not null check (length(auditable_id) = 26),
  account_id text not null check (length(account_id) = 26),
  account_name text not null check (length(account_name) <= 255 and substr(account_name, -1) <> ' '),
  scores text not null,
  risk integer not null check (typeof(risk) in ('integer', 'null')),
  reason text not null check (substr(reason, -1) <> ' '),
  evidence text check (substr(evidence, -1) <> ' '),
  given_at text not null,
  foreign key (auditable_id) references auditable (id),
  constraint risk_opinion_of_one unique (auditable_id, account_id)
) strict;

CREATE TABLE IF NOT EXISTS risk_assessment (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  completed_on text check (completed_on like '____-__-__'),
  completed_by_name text check (length(completed_by_name) <= 255 and substr(completed_by_name, -1) <> ' '),
  summary text check (substr(summary, -1) <> ' '),
  frozen_at text,
  things integer not null check (typeof(things) in ('integer', 'null')),
  assessed integer not null check (typeof(assessed) in ('integer', 'null')),
  stamp integer not null check (typeof(stamp) in ('integer', 'null')),
  version integer not null, correcting_since text check (correcting_since like '____-__-__'),
  foreign key (unit_id) references unit (id),
  constraint risk_assessment_of_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS universe_import (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  file_name text not null check (length(file_name) <= 255 and substr(file_name, -1) <> ' '),
  content text not null,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX universe_import_by_unit on universe_import (unit_id, fiscal_year);

CREATE TABLE IF NOT EXISTS long_term_audit_plan (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  from_year integer not null check (typeof(from_year) in ('integer', 'null')),
  to_year integer not null check (typeof(to_year) in ('integer', 'null')),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  strategy text not null check (substr(strategy, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  approved_by text check (length(approved_by) <= 60 and substr(approved_by, -1) <> ' '),
  decision_id text check (length(decision_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint long_term_audit_plan_edition unique (unit_id, from_year, edition)
) strict;

CREATE TABLE IF NOT EXISTS long_term_item (
  id text not null primary key check (length(id) = 26),
  plan_id text not null check (length(plan_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  what text not null check (length(what) <= 255 and substr(what, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  years text not null,
  why text check (substr(why, -1) <> ' '),
  version integer not null, auditable_id text check (length(auditable_id) = 26),
  foreign key (plan_id) references long_term_audit_plan (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX long_term_item_by_plan on long_term_item (plan_id, position);

CREATE TABLE IF NOT EXISTS annual_audit_plan (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  approved_on text check (approved_on like '____-__-__'),
  approved_by text check (length(approved_by) <= 60 and substr(approved_by, -1) <> ' '),
  published_on text check (published_on like '____-__-__'),
  published_letter text check (length(published_letter) <= 255 and substr(published_letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), without_risk_assessment integer check (without_risk_assessment in (0, 1)),
  foreign key (unit_id) references unit (id),
  constraint annual_audit_plan_of_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS plan_edition (
  id text not null primary key check (length(id) = 26),
  plan_id text not null check (length(plan_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  approved_by text check (length(approved_by) <= 60 and substr(approved_by, -1) <> ' '),
  decision_id text check (length(decision_id) = 26),
  long_term_plan_id text check (length(long_term_plan_id) = 26),
  foundation text check (substr(foundation, -1) <> ' '),
  auditors integer not null check (typeof(auditors) in ('integer', 'null')),
  leave_days integer not null check (typeof(leave_days) in ('integer', 'null')),
  training_days integer not null check (typeof(training_days) in ('integer', 'null')),
  other_days integer not null check (typeof(other_days) in ('integer', 'null')),
  reserve_days integer not null check (typeof(reserve_days) in ('integer', 'null')),
  reserve_budget integer not null check (typeof(reserve_budget) in ('integer', 'null')),
  change_reason text check (substr(change_reason, -1) <> ' '),
  earlier_on text check (earlier_on like '____-__-__'),
  earlier_by text check (length(earlier_by) <= 60 and substr(earlier_by, -1) <> ' '),
  earlier_letter text check (length(earlier_letter) <= 255 and substr(earlier_letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (plan_id) references annual_audit_plan (id),
  foreign key (unit_id) references unit (id),
  constraint plan_edition_number unique (plan_id, number)
) strict;

CREATE TABLE IF NOT EXISTS plan_item (
  id text not null primary key check (length(id) = 26),
  edition_id text not null check (length(edition_id) = 26),
  lineage_id text not null check (length(lineage_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  what text not null check (length(what) <= 255 and substr(what, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  auditable_id text check (length(auditable_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  objective text not null check (substr(objective, -1) <> ' '),
  why text check (substr(why, -1) <> ' '),
  months text not null,
  times integer not null check (typeof(times) in ('integer', 'null')),
  auditors text not null,
  person_days integer not null check (typeof(person_days) in ('integer', 'null')),
  budget integer not null check (typeof(budget) in ('integer', 'null')),
  ordered_by text check (length(ordered_by) <= 255 and substr(ordered_by, -1) <> ' '),
  order_letter text check (length(order_letter) <= 255 and substr(order_letter, -1) <> ' '),
  ordered_on text check (ordered_on like '____-__-__'),
  version integer not null, carried_from_year integer check (typeof(carried_from_year) in ('integer', 'null')), other_agency_ids text,
  foreign key (edition_id) references plan_edition (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX plan_item_by_edition on plan_item (edition_id, position);

CREATE INDEX plan_item_by_auditable on plan_item (auditable_id);

CREATE INDEX plan_item_by_lineage on plan_item (lineage_id);

CREATE TABLE IF NOT EXISTS plan_omission (
  edition_id text not null check (length(edition_id) = 26),
  auditable_id text not null check (length(auditable_id) = 26),
  reason text not null check (substr(reason, -1) <> ' '),
  primary key (edition_id, auditable_id),
  foreign key (edition_id) references plan_edition (id),
  foreign key (auditable_id) references auditable (id)
) strict, without rowid;

CREATE TABLE IF NOT EXISTS engagement (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  number integer not null check (typeof(number) in ('integer', 'null')),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  plan_id text check (length(plan_id) = 26),
  plan_item_id text check (length(plan_item_id) = 26),
  special_reason text check (substr(special_reason, -1) <> ' '),
  special_letter text check (length(special_letter) <= 255 and substr(special_letter, -1) <> ' '),
  person_days integer not null check (typeof(person_days) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  scope text check (substr(scope, -1) <> ' '),
  criteria text check (substr(criteria, -1) <> ' '),
  risks text check (substr(risks, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  asked_by text check (length(asked_by) <= 255 and substr(asked_by, -1) <> ' '),
  asked_on text check (asked_on like '____-__-__'),
  answer text check (substr(answer, -1) <> ' '),
  notified_on text check (notified_on like '____-__-__'),
  notice_letter text check (length(notice_letter) <= 255 and substr(notice_letter, -1) <> ' '),
  programme_approved_on text check (programme_approved_on like '____-__-__'),
  started_on text check (started_on like '____-__-__'),
  fieldwork_ended_on text check (fieldwork_ended_on like '____-__-__'),
  draft_issued_on text check (draft_issued_on like '____-__-__'),
  response_due_on text check (response_due_on like '____-__-__'),
  report_submitted_on text check (report_submitted_on like '____-__-__'),
  report_decided_on text check (report_decided_on like '____-__-__'),
  closed_on text check (closed_on like '____-__-__'),
  cancelled_on text check (cancelled_on like '____-__-__'),
  cancel_reason text check (substr(cancel_reason, -1) <> ' '),
  at_report text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, ended_on text check (ended_on like '____-__-__'), destroyed_on text check (destroyed_on like '____-__-__'), draft_withdrawn_on text check (draft_withdrawn_on like '____-__-__'), special_due_on text check (special_due_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (agency_id) references unit (id),
  constraint engagement_number unique (unit_id, fiscal_year, number)
) strict;

CREATE INDEX engagement_in_year on engagement (unit_id, fiscal_year, id);

CREATE INDEX engagement_by_state on engagement (unit_id, state, id);

CREATE INDEX engagement_by_agency on engagement (agency_id, notified_on, id);

CREATE INDEX engagement_by_plan_item on engagement (plan_item_id);

CREATE TABLE IF NOT EXISTS engagement_step (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  note text check (substr(note, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX engagement_step_by_engagement on engagement_step (engagement_id, id);

CREATE TABLE IF NOT EXISTS engagement_objective (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  objective text not null check (substr(objective, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX engagement_objective_by_engagement on engagement_objective (engagement_id, position);

CREATE TABLE IF NOT EXISTS engagement_member (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  official_id text not null check (length(official_id) = 26),
  role text not null check (length(role) <= 60 and substr(role, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, affirmed_on text check (affirmed_on like '____-__-__'),
  foreign key (engagement_id) references engagement (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX engagement_member_by_engagement on engagement_member (engagement_id);

CREATE INDEX engagement_member_by_official on engagement_member (official_id);

CREATE TABLE IF NOT EXISTS engagement_peer (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  account_id text not null check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  office text not null check (length(office) <= 255 and substr(office, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX engagement_peer_by_engagement on engagement_peer (engagement_id);

CREATE INDEX engagement_peer_by_account on engagement_peer (account_id);

CREATE TABLE IF NOT EXISTS engagement_slot (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  official_id text not null check (length(official_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  person_days integer not null check (typeof(person_days) in ('integer', 'null')),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, working_days integer check (typeof(working_days) in ('integer', 'null')), scheduled_on text check (scheduled_on like '____-__-__'),
  foreign key (engagement_id) references engagement (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX engagement_slot_by_engagement on engagement_slot (engagement_id);

CREATE INDEX engagement_slot_by_official on engagement_slot (official_id, from_day);

CREATE INDEX engagement_slot_by_day on engagement_slot (from_day);

CREATE TABLE IF NOT EXISTS distribution (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  paper text not null check (length(paper) <= 60 and substr(paper, -1) <> ' '),
  recipient text not null check (length(recipient) <= 255 and substr(recipient, -1) <> ' '),
  letter text not null check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text not null check (sent_on like '____-__-__'),
  way text not null check (length(way) <= 60 and substr(way, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), letter_id text check (length(letter_id) = 26),
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX distribution_by_engagement on distribution (engagement_id, id);

CREATE TABLE IF NOT EXISTS impairment (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  reference text check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  declared_on text not null check (declared_on like '____-__-__'),
  ended_on text check (ended_on like '____-__-__'),
  end_reason text check (substr(end_reason, -1) <> ' '),
  disclosed_on text check (disclosed_on like '____-__-__'),
  disclosure_letter text check (length(disclosure_letter) <= 255 and substr(disclosure_letter, -1) <> ' '),
  safeguard text check (substr(safeguard, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  foreign key (engagement_id) references engagement (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX impairment_by_engagement on impairment (engagement_id, official_id);

CREATE INDEX impairment_by_official on impairment (official_id);

CREATE TABLE IF NOT EXISTS auditor_leave (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  note text check (length(note) <= 255 and substr(note, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX auditor_leave_by_official on auditor_leave (official_id, from_day);

CREATE TABLE IF NOT EXISTS auditor_kin (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  relation text not null check (length(relation) <= 60 and substr(relation, -1) <> ' '),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  post text check (length(post) <= 255 and substr(post, -1) <> ' '),
  ended_on text check (ended_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  foreign key (official_id) references official (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX auditor_kin_by_official on auditor_kin (official_id);

CREATE TABLE IF NOT EXISTS audit_procedure (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  purpose text not null check (substr(purpose, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  population text check (substr(population, -1) <> ' '),
  sample text check (substr(sample, -1) <> ' '),
  official_id text check (length(official_id) = 26),
  due_on text check (due_on like '____-__-__'),
  not_done_reason text check (substr(not_done_reason, -1) <> ' '),
  drafted_by text check (length(drafted_by) = 26),
  redrafted_by text,
  version integer not null, due_share integer check (typeof(due_share) in ('integer', 'null')),
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX audit_procedure_by_engagement on audit_procedure (engagement_id, position);

CREATE TABLE IF NOT EXISTS procedure_template (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  sort_key text not null check (length(sort_key) <= 255 and substr(sort_key, -1) <> ' '),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  purpose text not null check (substr(purpose, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  population text check (substr(population, -1) <> ' '),
  sample text check (substr(sample, -1) <> ' '),
  withdrawn integer not null check (withdrawn in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX procedure_template_in_order on procedure_template (unit_id, withdrawn, sort_key, id);

CREATE TABLE IF NOT EXISTS working_paper (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  procedure_id text check (length(procedure_id) = 26),
  reference text not null check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  reference_key text not null check (length(reference_key) <= 255 and substr(reference_key, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  purpose text check (substr(purpose, -1) <> ' '),
  source text check (substr(source, -1) <> ' '),
  sample text,
  work_done text check (substr(work_done, -1) <> ' '),
  result text check (substr(result, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  preparer_id text check (length(preparer_id) = 26),
  reviewer_id text check (length(reviewer_id) = 26),
  edited_by_id text check (length(edited_by_id) = 26),
  hands text not null,
  prepared_on text check (prepared_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, ledger_results text, addenda text check (substr(addenda, -1) <> ' '), tick_sheets text, agency_results text,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  constraint working_paper_reference unique (engagement_id, reference_key)
) strict;

CREATE INDEX working_paper_by_unit on working_paper (unit_id, state, id);

CREATE TABLE IF NOT EXISTS evidence (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  paper_id text not null check (length(paper_id) = 26),
  file_id text not null check (length(file_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  replaces_id text check (length(replaces_id) = 26),
  replaced_by_id text check (length(replaced_by_id) = 26),
  sha256 text not null check (length(sha256) = 64),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), origin text check (length(origin) <= 60 and substr(origin, -1) <> ' '), origin_words text check (substr(origin_words, -1) <> ' '),
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  foreign key (paper_id) references working_paper (id),
  foreign key (file_id) references file (id)
) strict;

CREATE INDEX evidence_by_paper on evidence (paper_id, id);

CREATE INDEX evidence_by_content on evidence (engagement_id, sha256);

CREATE TABLE IF NOT EXISTS review_note (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  paper_id text not null check (length(paper_id) = 26),
  note text not null check (substr(note, -1) <> ' '),
  noted_by text check (length(noted_by) = 26),
  noted_by_name text not null check (length(noted_by_name) <= 255 and substr(noted_by_name, -1) <> ' '),
  noted_at text not null,
  answer text check (substr(answer, -1) <> ' '),
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  answered_at text,
  cleared_by_name text check (length(cleared_by_name) <= 255 and substr(cleared_by_name, -1) <> ' '),
  cleared_at text,
  version integer not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  foreign key (paper_id) references working_paper (id)
) strict;

CREATE INDEX review_note_by_paper on review_note (paper_id, id);

CREATE INDEX review_note_by_engagement on review_note (engagement_id);

CREATE TABLE IF NOT EXISTS sign_off (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  signed_version integer not null check (typeof(signed_version) in ('integer', 'null')),
  content text not null,
  role text not null check (length(role) <= 60 and substr(role, -1) <> ' '),
  way text not null check (length(way) <= 60 and substr(way, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  official_id text check (length(official_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  signed_on text not null check (signed_on like '____-__-__'),
  checklist text,
  note text check (substr(note, -1) <> ' '),
  recorded_at text not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX sign_off_by_subject on sign_off (subject_id, id);

CREATE INDEX sign_off_by_engagement on sign_off (engagement_id);

CREATE TRIGGER sign_off_no_update before update on sign_off for each row begin select raise(abort, 'sign_off is append-only'); end;

CREATE TRIGGER sign_off_no_replace before insert on sign_off
     when exists (select 1 from sign_off where id = new.id) begin select raise(abort, 'sign_off is append-only'); end;

CREATE TABLE IF NOT EXISTS cross_reference (
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  from_kind text not null check (length(from_kind) <= 60 and substr(from_kind, -1) <> ' '),
  from_id text not null check (length(from_id) = 26),
  to_kind text not null check (length(to_kind) <= 60 and substr(to_kind, -1) <> ' '),
  to_id text not null check (length(to_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  primary key (engagement_id, from_id, to_id),
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX cross_reference_by_target on cross_reference (engagement_id, to_id);

CREATE TABLE IF NOT EXISTS work_hours (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  official_id text not null check (length(official_id) = 26),
  worked_on text not null check (worked_on like '____-__-__'),
  minutes integer not null check (typeof(minutes) in ('integer', 'null')),
  what text not null check (length(what) <= 255 and substr(what, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), is_spread integer check (is_spread in (0, 1)),
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX work_hours_by_engagement on work_hours (engagement_id, worked_on);

CREATE INDEX work_hours_by_official on work_hours (official_id, worked_on);

CREATE TABLE IF NOT EXISTS document_request (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  agency_id text not null check (length(agency_id) = 26),
  what text not null check (substr(what, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  asked_on text not null check (asked_on like '____-__-__'),
  due_on text not null check (due_on like '____-__-__'),
  delivered_on text check (delivered_on like '____-__-__'),
  delivery_note text check (substr(delivery_note, -1) <> ' '),
  delivered_by_name text check (length(delivered_by_name) <= 255 and substr(delivered_by_name, -1) <> ' '),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX document_request_by_engagement on document_request (engagement_id, id);

CREATE INDEX document_request_by_agency on document_request (agency_id, delivered_on, due_on);

CREATE INDEX document_request_by_unit on document_request (unit_id, delivered_on, due_on);

CREATE TABLE IF NOT EXISTS audit_meeting (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  held_on text not null check (held_on like '____-__-__'),
  place text check (length(place) <= 255 and substr(place, -1) <> ' '),
  attendees text not null check (substr(attendees, -1) <> ' '),
  minutes text not null check (substr(minutes, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX audit_meeting_by_engagement on audit_meeting (engagement_id, held_on);

CREATE TABLE IF NOT EXISTS finding (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  engagement_id text check (length(engagement_id) = 26),
  source text not null check (length(source) <= 60 and substr(source, -1) <> ' '),
  source_letter text check (length(source_letter) <= 255 and substr(source_letter, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  criteria text check (substr(criteria, -1) <> ' '),
  condition_found text check (substr(condition_found, -1) <> ' '),
  cause text check (substr(cause, -1) <> ' '),
  effect text check (substr(effect, -1) <> ' '),
  recommendation text check (substr(recommendation, -1) <> ' '),
  severity text not null check (length(severity) <= 60 and substr(severity, -1) <> ' '),
  owner text check (length(owner) <= 255 and substr(owner, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  damage integer check (typeof(damage) in ('integer', 'null')),
  wrongly_paid integer check (typeof(wrongly_paid) in ('integer', 'null')),
  to_return integer check (typeof(to_return) in ('integer', 'null')),
  returned integer check (typeof(returned) in ('integer', 'null')),
  serious_noted_on text check (serious_noted_on like '____-__-__'),
  serious_reported_on text check (serious_reported_on like '____-__-__'),
  serious_letter text check (length(serious_letter) <= 255 and substr(serious_letter, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  issued_on text check (issued_on like '____-__-__'),
  responded_on text check (responded_on like '____-__-__'),
  last_followed_up_on text check (last_followed_up_on like '____-__-__'),
  closed_on text check (closed_on like '____-__-__'),
  closure_verified integer not null check (closure_verified in (0, 1)),
  percent integer check (typeof(percent) in ('integer', 'null')),
  done_reported_on text check (done_reported_on like '____-__-__'),
  extension_asked_on text check (extension_asked_on like '____-__-__'),
  verified_on text check (verified_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, done_awaits_head_on text check (done_awaits_head_on like '____-__-__'), edition integer check (typeof(edition) in ('integer', 'null')), answer_due_on text check (answer_due_on like '____-__-__'), reissued_on text check (reissued_on like '____-__-__'), auditable_id text check (length(auditable_id) = 26), received_on text check (received_on like '____-__-__'), reply_due_on text check (reply_due_on like '____-__-__'), repeat_of text check (substr(repeat_of, -1) <> ' '), category text check (length(category) <= 255 and substr(category, -1) <> ' '), letter_id text check (length(letter_id) = 26), letter_due_on text check (letter_due_on like '____-__-__'), common_id text check (length(common_id) = 26), own_condition text check (substr(own_condition, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX finding_by_engagement on finding (engagement_id, number);

CREATE INDEX finding_by_state on finding (unit_id, state, due_on, id, done_reported_on, verified_on, extension_asked_on, engagement_id);

CREATE INDEX finding_counted on finding (unit_id, state, agency_id, due_on, done_reported_on, verified_on, extension_asked_on);

CREATE INDEX finding_by_age on finding (unit_id, state, issued_on, id);

CREATE INDEX finding_by_severity on finding (unit_id, state, severity, due_on, id);

CREATE INDEX finding_by_agency on finding (agency_id, state, due_on, id);

CREATE INDEX finding_urgent on finding (serious_reported_on, serious_noted_on, state, unit_id);

CREATE TABLE IF NOT EXISTS finding_response (
  id text not null primary key check (length(id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  stance text not null check (length(stance) <= 60 and substr(stance, -1) <> ' '),
  reasons text check (substr(reasons, -1) <> ' '),
  action text check (substr(action, -1) <> ' '),
  owner text check (length(owner) <= 255 and substr(owner, -1) <> ' '),
  action_due_on text check (action_due_on like '____-__-__'),
  given_by text check (length(given_by) = 26),
  given_by_name text not null check (length(given_by_name) <= 255 and substr(given_by_name, -1) <> ' '),
  given_on text not null check (given_on like '____-__-__'),
  confirmed_by_name text check (length(confirmed_by_name) <= 255 and substr(confirmed_by_name, -1) <> ' '),
  confirmed_on text check (confirmed_on like '____-__-__'),
  returned_by_name text check (length(returned_by_name) <= 255 and substr(returned_by_name, -1) <> ' '),
  returned_on text check (returned_on like '____-__-__'),
  returned_words text check (substr(returned_words, -1) <> ' '),
  recorded_at text not null,
  version integer not null, edition integer check (typeof(edition) in ('integer', 'null')), reply text check (substr(reply, -1) <> ' '), replied_on text check (replied_on like '____-__-__'), replied_by_name text check (length(replied_by_name) <= 255 and substr(replied_by_name, -1) <> ' '), reported_on text check (reported_on like '____-__-__'),
  foreign key (finding_id) references finding (id)
) strict;

CREATE INDEX finding_response_by_finding on finding_response (finding_id, id);

CREATE TABLE IF NOT EXISTS follow_up (
  id text not null primary key check (length(id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  words text not null check (substr(words, -1) <> ' '),
  percent integer check (typeof(percent) in ('integer', 'null')),
  new_due_on text check (new_due_on like '____-__-__'),
  returned integer check (typeof(returned) in ('integer', 'null')),
  account_id text check (length(account_id) = 26),
  official_id text check (length(official_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), withdraws_id text check (length(withdraws_id) = 26), was_due_on text check (was_due_on like '____-__-__'), was_returned integer check (typeof(was_returned) in ('integer', 'null')), unreturned_reason text check (substr(unreturned_reason, -1) <> ' '), round_counts_from text check (round_counts_from like '____-__-__'), was_answer_due_on text check (was_answer_due_on like '____-__-__'),
  foreign key (finding_id) references finding (id)
) strict;

CREATE INDEX follow_up_by_finding on follow_up (finding_id, id);

CREATE TRIGGER follow_up_no_update before update on follow_up for each row begin select raise(abort, 'follow_up is append-only'); end;

CREATE TRIGGER follow_up_no_replace before insert on follow_up
     when exists (select 1 from follow_up where id = new.id) begin select raise(abort, 'follow_up is append-only'); end;

CREATE TABLE IF NOT EXISTS engagement_report (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  summary text not null check (substr(summary, -1) <> ' '),
  rating text check (length(rating) <= 60 and substr(rating, -1) <> ' '),
  disclosure text check (substr(disclosure, -1) <> ' '),
  document text,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  decision_id text check (length(decision_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, governor_words text check (substr(governor_words, -1) <> ' '),
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id),
  constraint engagement_report_edition unique (engagement_id, edition)
) strict;

CREATE TABLE IF NOT EXISTS report_order (
  id text not null primary key check (length(id) = 26),
  report_id text not null check (length(report_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  agency_id text not null check (length(agency_id) = 26),
  what text not null check (substr(what, -1) <> ' '),
  by_when text check (by_when like '____-__-__'), finding_ids text, written_day text check (written_day like '____-__-__'),
  foreign key (report_id) references engagement_report (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX report_order_by_report on report_order (report_id, position);

CREATE TABLE IF NOT EXISTS annual_audit_report (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  overview text check (substr(overview, -1) <> ' '),
  significant_risks text check (substr(significant_risks, -1) <> ' '),
  fraud_risk text check (substr(fraud_risk, -1) <> ' '),
  complaint_system text check (substr(complaint_system, -1) <> ' '),
  financial_control text check (substr(financial_control, -1) <> ' '),
  lawsuits text check (substr(lawsuits, -1) <> ' '),
  document text,
  figures text,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  "noted_on" text check ("noted_on" like '____-__-__'),
  decision_id text check (length(decision_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, main_findings text check (substr(main_findings, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint annual_audit_report_of_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS position (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  number text not null check (length(number) <= 60 and substr(number, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  position_type text check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  level_low text check (length(level_low) <= 60 and substr(level_low, -1) <> ' '),
  level_high text check (length(level_high) <= 60 and substr(level_high, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  ministry text not null check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  department text not null check (length(department) <= 60 and substr(department, -1) <> ' '),
  administration text check (length(administration) <= 60 and substr(administration, -1) <> ' '),
  register_keeper text check (length(register_keeper) <= 255 and substr(register_keeper, -1) <> ' '),
  payer text check (length(payer) <= 255 and substr(payer, -1) <> ' '),
  frozen integer not null check (frozen in (0, 1)),
  number_key text not null check (length(number_key) <= 255 and substr(number_key, -1) <> ' '),
  sort_key text not null check (length(sort_key) <= 255 and substr(sort_key, -1) <> ' '),
  search_text text not null check (length(search_text) <= 255 and substr(search_text, -1) <> ' '),
  abolished_on text check (abolished_on like '____-__-__'),
  changed_at text not null,
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint position_by_number unique (kind, department, number)
) strict;

CREATE INDEX position_by_order on position (number_key, id);

CREATE INDEX position_by_title on position (sort_key, id);

CREATE INDEX position_by_unit on position (unit_id, kind);

CREATE INDEX position_of_number on position (number);

CREATE TABLE IF NOT EXISTS position_state (
  id text not null primary key check (length(id) = 26),
  position_id text not null check (length(position_id) = 26),
  valid_from text check (valid_from like '____-__-__'),
  number text not null check (length(number) <= 255 and substr(number, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  position_type text check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  level_low text check (length(level_low) <= 60 and substr(level_low, -1) <> ' '),
  level_high text check (length(level_high) <= 60 and substr(level_high, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  ministry text not null check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  department text not null check (length(department) <= 255 and substr(department, -1) <> ' '),
  administration text check (length(administration) <= 60 and substr(administration, -1) <> ' '),
  register_keeper text check (length(register_keeper) <= 255 and substr(register_keeper, -1) <> ' '),
  payer text check (length(payer) <= 255 and substr(payer, -1) <> ' '),
  frozen integer not null check (frozen in (0, 1)),
  abolished integer not null check (abolished in (0, 1)),
  reason text check (length(reason) <= 255 and substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  superseded_at text,
  foreign key (position_id) references position (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX position_state_by_position on position_state (position_id, valid_from);

CREATE INDEX position_state_by_unit on position_state (unit_id);

CREATE TABLE IF NOT EXISTS position_import (
  id text not null primary key check (length(id) = 26),
  file_name text not null check (length(file_name) <= 255 and substr(file_name, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  account_name text not null check (length(account_name) <= 255 and substr(account_name, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  job_id text check (length(job_id) = 26),
  accepted integer not null check (typeof(accepted) in ('integer', 'null')),
  refused integer not null check (typeof(refused) in ('integer', 'null')),
  content text not null,
  uploaded_at text not null,
  applied_at text,
  version integer not null
) strict;

CREATE INDEX position_import_by_account on position_import (account_id, id);

CREATE TABLE IF NOT EXISTS register_kind (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  code text not null check (length(code) <= 60 and substr(code, -1) <> ' '),
  name_th text not null check (length(name_th) <= 255 and substr(name_th, -1) <> ' '),
  name_en text not null check (length(name_en) <= 255 and substr(name_en, -1) <> ' '),
  closed integer not null check (closed in (0, 1)),
  recorded_at text not null,
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint register_kind_code unique (unit_id, code)
) strict;

CREATE TABLE IF NOT EXISTS register (
  id text not null primary key check (length(id) = 26),
  kind_id text not null check (length(kind_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  year integer not null check (typeof(year) in ('integer', 'null')),
  begun_after integer not null check (typeof(begun_after) in ('integer', 'null')),
  last_number integer not null check (typeof(last_number) in ('integer', 'null')),
  version integer not null,
  foreign key (kind_id) references register_kind (id),
  foreign key (unit_id) references unit (id),
  constraint register_of_year unique (kind_id, year)
) strict;

CREATE INDEX register_by_unit on register (unit_id, year);

CREATE TABLE IF NOT EXISTS register_number (
  id text not null primary key check (length(id) = 26),
  register_id text not null check (length(register_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  manner text not null check (length(manner) <= 60 and substr(manner, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  reserved_by text check (length(reserved_by) = 26),
  subject text check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text check (length(subject_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  taken_on text not null check (taken_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (register_id) references register (id),
  constraint register_number_once unique (register_id, number)
) strict;

CREATE INDEX register_number_of on register_number (subject, subject_id);

CREATE TABLE IF NOT EXISTS register_outside (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  issuer text not null check (length(issuer) <= 255 and substr(issuer, -1) <> ' '),
  year integer not null check (typeof(year) in ('integer', 'null')),
  number text not null check (length(number) <= 60 and substr(number, -1) <> ' '),
  subject text check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text check (length(subject_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  taken_on text not null check (taken_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint register_outside_once unique (issuer, year, number, unit_id)
) strict;

CREATE TABLE IF NOT EXISTS personnel_order (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  origin text not null check (length(origin) <= 60 and substr(origin, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  issuer text not null check (length(issuer) <= 255 and substr(issuer, -1) <> ' '),
  ordered_by text check (length(ordered_by) <= 60 and substr(ordered_by, -1) <> ' '),
  number text check (length(number) <= 60 and substr(number, -1) <> ' '),
  number_year integer check (typeof(number_year) in ('integer', 'null')),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  ordered_on text check (ordered_on like '____-__-__'),
  signed_by_name text check (length(signed_by_name) <= 255 and substr(signed_by_name, -1) <> ' '),
  signed_by_post text check (length(signed_by_post) <= 255 and substr(signed_by_post, -1) <> ' '),
  effective_on text not null check (effective_on like '____-__-__'),
  cites text check (substr(cites, -1) <> ' '),
  delegation_cited integer check (delegation_cited in (0, 1)),
  resolution_id text check (length(resolution_id) = 26),
  resolution_cited text check (substr(resolution_cited, -1) <> ' '),
  corrects_order_id text check (length(corrects_order_id) = 26),
  secret integer not null check (secret in (0, 1)),
  issued integer not null check (issued in (0, 1)),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  held_up text,
  decision_id text check (length(decision_id) = 26),
  applied_at text,
  recorded_by text check (length(recorded_by) = 26),
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  recorded_at text not null,
  version integer not null, salary_round_id text check (length(salary_round_id) = 26), folder_id text check (length(folder_id) = 26), terms text, preamble text check (substr(preamble, -1) <> ' '), is_citation_chosen integer check (is_citation_chosen in (0, 1)), committee_review text,
  foreign key (unit_id) references unit (id),
  foreign key (corrects_order_id) references personnel_order (id)
) strict;

CREATE INDEX personnel_order_due on personnel_order (state, effective_on);

CREATE INDEX personnel_order_by_day on personnel_order (effective_on, id);

CREATE INDEX personnel_order_by_number on personnel_order (number_year, number);

CREATE INDEX personnel_order_correction on personnel_order (corrects_order_id);

CREATE TABLE IF NOT EXISTS personnel_order_line (
  id text not null primary key check (length(id) = 26),
  back_id text not null check (length(back_id) = 26),
  order_id text not null check (length(order_id) = 26),
  place integer not null check (typeof(place) in ('integer', 'null')),
  official_id text not null check (length(official_id) = 26),
  action text not null check (length(action) <= 60 and substr(action, -1) <> ' '),
  to_unit_id text check (length(to_unit_id) = 26),
  to_position_id text check (length(to_position_id) = 26),
  to_position_number text check (length(to_position_number) <= 255 and substr(to_position_number, -1) <> ' '),
  to_position_title text check (length(to_position_title) <= 255 and substr(to_position_title, -1) <> ' '),
  to_position_type text check (length(to_position_type) <= 60 and substr(to_position_type, -1) <> ' '),
  to_position_level text check (length(to_position_level) <= 60 and substr(to_position_level, -1) <> ' '),
  to_salary integer check (typeof(to_salary) in ('integer', 'null')),
  until_on text check (until_on like '____-__-__'),
  consent integer check (consent in (0, 1)),
  administration text check (length(administration) <= 60 and substr(administration, -1) <> ' '),
  lower_level integer check (lower_level in (0, 1)),
  submitted_on text check (submitted_on like '____-__-__'),
  held_days integer check (typeof(held_days) in ('integer', 'null')),
  political_or_election integer check (political_or_election in (0, 1)),
  details text,
  held_before text,
  applied_at text, to_department text check (length(to_department) <= 255 and substr(to_department, -1) <> ' '), to_register_keeper text check (length(to_register_keeper) <= 255 and substr(to_register_keeper, -1) <> ' '), to_payer text check (length(to_payer) <= 255 and substr(to_payer, -1) <> ' '), eve text, other_office text check (length(other_office) <= 255 and substr(other_office, -1) <> ' '),
  foreign key (order_id) references personnel_order (id),
  foreign key (official_id) references official (id),
  foreign key (to_unit_id) references unit (id),
  constraint personnel_order_line_once unique (order_id, official_id)
) strict;

CREATE INDEX personnel_order_line_order on personnel_order_line (order_id, place);

CREATE INDEX personnel_order_line_official on personnel_order_line (official_id);

CREATE INDEX personnel_order_line_post on personnel_order_line (to_position_number);

CREATE TABLE IF NOT EXISTS official_entry (
  id text not null primary key check (length(id) = 26),
  entry_id text not null check (length(entry_id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  valid_from text check (valid_from like '____-__-__'),
  valid_to text check (valid_to like '____-__-__'),
  details text not null,
  deed text not null check (length(deed) <= 60 and substr(deed, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  superseded_at text,
  superseded_by_name text check (length(superseded_by_name) <= 255 and substr(superseded_by_name, -1) <> ' '),
  removed integer not null check (removed in (0, 1)),
  version integer not null check (typeof(version) in ('integer', 'null')),
  foreign key (official_id) references official (id),
  constraint official_entry_once unique (entry_id, version)
) strict;

CREATE INDEX official_entry_by_official on official_entry (official_id, kind, valid_from);

CREATE INDEX official_entry_by_end on official_entry (kind, valid_to);

CREATE TABLE IF NOT EXISTS official_certification (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  certified_on text not null check (certified_on like '____-__-__'),
  certified_at text not null,
  certified_by_name text not null check (length(certified_by_name) <= 255 and substr(certified_by_name, -1) <> ' '),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX official_certification_by_official on official_certification (official_id, certified_at);

CREATE TABLE IF NOT EXISTS correction_request (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  about text not null check (length(about) <= 60 and substr(about, -1) <> ' '),
  entry_id text check (length(entry_id) = 26),
  request text not null check (substr(request, -1) <> ' '),
  asked text,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  asked_at text not null,
  asked_by_name text not null check (length(asked_by_name) <= 255 and substr(asked_by_name, -1) <> ' '),
  answered_at text,
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  version integer not null,
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX correction_request_by_official on correction_request (official_id, asked_at);

CREATE INDEX correction_request_by_state on correction_request (state, asked_at);

CREATE TABLE IF NOT EXISTS certificate (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  purpose text check (length(purpose) <= 255 and substr(purpose, -1) <> ' '),
  with_salary integer not null check (with_salary in (0, 1)),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  asked_at text not null,
  asked_by_name text not null check (length(asked_by_name) <= 255 and substr(asked_by_name, -1) <> ' '),
  answered_at text,
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  number integer check (typeof(number) in ('integer', 'null')),
  number_year integer check (typeof(number_year) in ('integer', 'null')),
  issued_on text check (issued_on like '____-__-__'),
  said text,
  version integer not null,
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX certificate_by_official on certificate (official_id, id);

CREATE INDEX certificate_by_state on certificate (state, id);

CREATE TABLE IF NOT EXISTS official_circumstance_past (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  until_day text not null check (until_day like '____-__-__'),
  on_probation_since text check (on_probation_since like '____-__-__'),
  probation_evaluations integer not null check (typeof(probation_evaluations) in ('integer', 'null')),
  probation_extended integer not null check (probation_extended in (0, 1)),
  absent_since text check (absent_since like '____-__-__'),
  absence_excused integer check (absence_excused in (0, 1)),
  disciplinary_case_opened_on text check (disciplinary_case_opened_on like '____-__-__'),
  recorded_at text not null,
  superseded_at text, probation_extended_again integer check (probation_extended_again in (0, 1)), no_disciplinary_case integer check (no_disciplinary_case in (0, 1)),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX official_circumstance_past_day on official_circumstance_past (official_id, until_day);

CREATE TABLE IF NOT EXISTS committee (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  established_on text check (established_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  closed_on text check (closed_on like '____-__-__'),
  closed_reason text check (substr(closed_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX committee_by_unit on committee (unit_id, name);

CREATE TABLE IF NOT EXISTS committee_member (
  id text not null primary key check (length(id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  capacity text not null check (length(capacity) <= 60 and substr(capacity, -1) <> ' '),
  position_id text check (length(position_id) = 26),
  office text check (length(office) <= 60 and substr(office, -1) <> ' '),
  official_id text check (length(official_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  post text check (length(post) <= 255 and substr(post, -1) <> ' '),
  ministry text check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  fields text,
  local_executive integer check (local_executive in (0, 1)),
  other_committees integer check (typeof(other_committees) in ('integer', 'null')),
  replaces_id text check (length(replaces_id) = 26),
  account_id text check (length(account_id) = 26),
  grant_id text check (length(grant_id) = 26),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  ended_on text check (ended_on like '____-__-__'),
  ended_reason text check (substr(ended_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (committee_id) references committee (id)
) strict;

CREATE INDEX committee_member_by_committee on committee_member (committee_id, from_day);

CREATE INDEX committee_member_by_official on committee_member (official_id);

CREATE INDEX committee_member_by_grant on committee_member (grant_id);

CREATE TABLE IF NOT EXISTS meeting (
  id text not null primary key check (length(id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  year integer not null check (typeof(year) in ('integer', 'null')),
  held_on text not null check (held_on like '____-__-__'),
  starts_at text not null check (length(starts_at) <= 60 and substr(starts_at, -1) <> ' '),
  place text check (length(place) <= 255 and substr(place, -1) <> ' '),
  electronic integer not null check (electronic in (0, 1)),
  electronic_controls text,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  notice_sent_on text check (notice_sent_on like '____-__-__'),
  notice_letter text check (length(notice_letter) <= 255 and substr(notice_letter, -1) <> ' '),
  urgent_reason text check (substr(urgent_reason, -1) <> ' '),
  postponed_from text check (postponed_from like '____-__-__'),
  postpone_reason text check (substr(postpone_reason, -1) <> ' '),
  announced_before integer not null check (announced_before in (0, 1)),
  recall_of text check (length(recall_of) = 26),
  recall_stated integer not null check (recall_stated in (0, 1)),
  presider_id text check (length(presider_id) = 26),
  opened_at text,
  members integer check (typeof(members) in ('integer', 'null')),
  present integer check (typeof(present) in ('integer', 'null')),
  ended_at text,
  ended_reason text check (substr(ended_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, secret integer check (secret in (0, 1)), hours text check (length(hours) <= 60 and substr(hours, -1) <> ' '), link text check (substr(link, -1) <> ' '), missing_controls text,
  foreign key (committee_id) references committee (id),
  foreign key (recall_of) references meeting (id),
  constraint meeting_number unique (committee_id, year, number)
) strict;

CREATE INDEX meeting_by_unit on meeting (unit_id, held_on, id);

CREATE INDEX meeting_years on meeting (unit_id, year);

CREATE TABLE IF NOT EXISTS agenda_item (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  part integer not null check (typeof(part) in ('integer', 'null')),
  place integer not null check (typeof(place) in ('integer', 'null')),
  kind text check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  background text check (substr(background, -1) <> ' '),
  proposal text check (substr(proposal, -1) <> ' '),
  secrecy text not null check (length(secrecy) <= 60 and substr(secrecy, -1) <> ' '),
  told_on text check (told_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  opened_at text,
  closed_at text,
  discussion text check (substr(discussion, -1) <> ' '),
  resolution text check (substr(resolution, -1) <> ' '),
  source_subject text check (length(source_subject) <= 60 and substr(source_subject, -1) <> ' '),
  source_id text check (length(source_id) = 26),
  carried_from text check (length(carried_from) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, presider_id text check (length(presider_id) = 26), enclosure_gaps text check (substr(enclosure_gaps, -1) <> ' '), order_taken integer check (typeof(order_taken) in ('integer', 'null')), absentees text check (substr(absentees, -1) <> ' '), generated_lines text check (substr(generated_lines, -1) <> ' '), annex text check (substr(annex, -1) <> ' '),
  foreign key (meeting_id) references meeting (id)
) strict;

CREATE INDEX agenda_item_by_meeting on agenda_item (meeting_id, part, place);

CREATE INDEX agenda_item_by_committee on agenda_item (committee_id, id);

CREATE INDEX agenda_item_by_source on agenda_item (source_id);

CREATE TABLE IF NOT EXISTS item_party (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  official_id text check (length(official_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX item_party_by_item on item_party (item_id);

CREATE INDEX item_party_by_official on item_party (official_id);

CREATE TABLE IF NOT EXISTS item_note (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  account_id text not null check (length(account_id) = 26),
  text_sealed text not null check (substr(text_sealed, -1) <> ' '),
  version integer not null,
  foreign key (item_id) references agenda_item (id),
  constraint item_note_of_account unique (item_id, account_id)
) strict;

CREATE TABLE IF NOT EXISTS item_copy (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  member_id text not null check (length(member_id) = 26),
  member_name text not null check (length(member_name) <= 255 and substr(member_name, -1) <> ' '),
  given_on text not null check (given_on like '____-__-__'),
  returned_on text check (returned_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), electronic integer check (electronic in (0, 1)),
  foreign key (item_id) references agenda_item (id),
  foreign key (meeting_id) references meeting (id),
  foreign key (member_id) references committee_member (id),
  constraint item_copy_number unique (item_id, number)
) strict;

CREATE INDEX item_copy_out on item_copy (meeting_id, returned_on);

CREATE TABLE IF NOT EXISTS recusal (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  member_id text not null check (length(member_id) = 26),
  person_id text not null check (length(person_id) = 26),
  ground text not null check (length(ground) <= 60 and substr(ground, -1) <> ' '),
  way text not null check (length(way) <= 60 and substr(way, -1) <> ' '),
  note text check (substr(note, -1) <> ' '),
  keep_votes_for integer check (typeof(keep_votes_for) in ('integer', 'null')),
  keep_votes_of integer check (typeof(keep_votes_of) in ('integer', 'null')),
  kept integer not null check (kept in (0, 1)),
  lifted_at text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), declared_by text check (length(declared_by) = 26), lapsed integer check (lapsed in (0, 1)),
  foreign key (item_id) references agenda_item (id),
  foreign key (member_id) references committee_member (id)
) strict;

CREATE INDEX recusal_by_item on recusal (item_id);

CREATE INDEX recusal_by_member on recusal (member_id);

CREATE INDEX recusal_by_person on recusal (person_id);

CREATE TABLE IF NOT EXISTS attendance (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  member_id text not null check (length(member_id) = 26),
  arrived_at text not null,
  left_at text,
  substitute text check (length(substitute) <= 255 and substr(substitute, -1) <> ' '),
  version integer not null, online integer check (online in (0, 1)),
  foreign key (meeting_id) references meeting (id),
  foreign key (member_id) references committee_member (id)
) strict;

CREATE INDEX attendance_by_meeting on attendance (meeting_id, member_id);

CREATE TABLE IF NOT EXISTS meeting_reply (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  member_id text not null check (length(member_id) = 26),
  answer text not null check (length(answer) <= 60 and substr(answer, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  substitute text check (length(substitute) <= 255 and substr(substitute, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (meeting_id) references meeting (id),
  foreign key (member_id) references committee_member (id),
  constraint meeting_reply_of_member unique (meeting_id, member_id)
) strict;

CREATE TABLE IF NOT EXISTS agenda_change (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  item_id text not null check (length(item_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  title_before text check (length(title_before) <= 255 and substr(title_before, -1) <> ' '),
  title_after text check (length(title_after) <= 255 and substr(title_after, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (meeting_id) references meeting (id),
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX agenda_change_of_meeting on agenda_change (meeting_id, id);

CREATE TABLE IF NOT EXISTS resolution (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  way text not null check (length(way) <= 60 and substr(way, -1) <> ' '),
  members integer not null check (typeof(members) in ('integer', 'null')),
  entitled integer not null check (typeof(entitled) in ('integer', 'null')),
  present integer not null check (typeof(present) in ('integer', 'null')),
  votes_for integer not null check (typeof(votes_for) in ('integer', 'null')),
  votes_against integer not null check (typeof(votes_against) in ('integer', 'null')),
  abstained integer not null check (typeof(abstained) in ('integer', 'null')),
  casting text check (length(casting) <= 60 and substr(casting, -1) <> ' '),
  carried integer not null check (carried in (0, 1)),
  conflicted integer not null check (typeof(conflicted) in ('integer', 'null')),
  challenged_present integer not null check (typeof(challenged_present) in ('integer', 'null')),
  keep_votes_for integer check (typeof(keep_votes_for) in ('integer', 'null')),
  unchallenged integer check (typeof(unchallenged) in ('integer', 'null')),
  text text not null check (substr(text, -1) <> ' '),
  resolved_on text not null check (resolved_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), instead text check (substr(instead, -1) <> ' '), order_kind text check (length(order_kind) <= 60 and substr(order_kind, -1) <> ' '),
  foreign key (item_id) references agenda_item (id),
  foreign key (meeting_id) references meeting (id),
  constraint resolution_of_item unique (item_id)
) strict;

CREATE INDEX resolution_by_day on resolution (resolved_on, id);

CREATE INDEX resolution_by_committee on resolution (committee_id, resolved_on, id);

CREATE INDEX resolution_by_meeting on resolution (meeting_id);

CREATE TABLE IF NOT EXISTS resolution_trigram (
  trigram integer not null check (typeof(trigram) in ('integer', 'null')),
  id text not null check (length(id) = 26),
  shelves blob not null,
  primary key (trigram, id)
) strict, without rowid;

CREATE INDEX resolution_trigram_by_id on resolution_trigram (id);

CREATE TABLE IF NOT EXISTS ballot (
  id text not null primary key check (length(id) = 26),
  resolution_id text not null check (length(resolution_id) = 26),
  member_id text not null check (length(member_id) = 26),
  choice text not null check (length(choice) <= 60 and substr(choice, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '), without_reason integer check (without_reason in (0, 1)),
  foreign key (resolution_id) references resolution (id),
  foreign key (member_id) references committee_member (id),
  constraint ballot_of_member unique (resolution_id, member_id)
) strict;

CREATE TABLE IF NOT EXISTS resolution_task (
  id text not null primary key check (length(id) = 26),
  resolution_id text not null check (length(resolution_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  item_id text not null check (length(item_id) = 26),
  what text not null check (substr(what, -1) <> ' '),
  who text not null check (length(who) <= 255 and substr(who, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  done_on text check (done_on like '____-__-__'),
  outcome text check (substr(outcome, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, owner_unit_id text check (length(owner_unit_id) = 26), owner_official_id text check (length(owner_official_id) = 26), answered_on text check (answered_on like '____-__-__'), answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '), group_name text check (length(group_name) <= 255 and substr(group_name, -1) <> ' '),
  foreign key (resolution_id) references resolution (id)
) strict;

CREATE INDEX resolution_task_due on resolution_task (unit_id, done_on, due_on);

CREATE INDEX resolution_task_of on resolution_task (resolution_id);

CREATE TABLE IF NOT EXISTS minutes (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  opening text check (substr(opening, -1) <> ' '),
  closing text check (substr(closing, -1) <> ' '),
  taken_by text check (length(taken_by) <= 255 and substr(taken_by, -1) <> ' '),
  checked_by text check (length(checked_by) <= 255 and substr(checked_by, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  corrections text check (substr(corrections, -1) <> ' '),
  confirmed_on text check (confirmed_on like '____-__-__'),
  confirmed_item_id text check (length(confirmed_item_id) = 26),
  document text check (substr(document, -1) <> ' '),
  document_hash text check (length(document_hash) = 64),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, guests text check (substr(guests, -1) <> ' '), completed_on text check (completed_on like '____-__-__'),
  foreign key (meeting_id) references meeting (id),
  constraint minutes_of_meeting unique (meeting_id)
) strict;

CREATE TABLE IF NOT EXISTS minutes_comment (
  id text not null primary key check (length(id) = 26),
  minutes_id text not null check (length(minutes_id) = 26),
  member_id text not null check (length(member_id) = 26),
  item_id text check (length(item_id) = 26),
  text text not null check (substr(text, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (minutes_id) references minutes (id),
  foreign key (member_id) references committee_member (id)
) strict;

CREATE INDEX minutes_comment_of on minutes_comment (minutes_id);

CREATE TABLE IF NOT EXISTS oversight_project (
  id text not null primary key check (length(id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  agency text not null check (length(agency) <= 255 and substr(agency, -1) <> ' '),
  budget_source text check (length(budget_source) <= 255 and substr(budget_source, -1) <> ' '),
  budget integer check (typeof(budget) in ('integer', 'null')),
  reason text check (substr(reason, -1) <> ' '),
  removed_on text check (removed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (committee_id) references committee (id)
) strict;

CREATE INDEX oversight_project_of on oversight_project (committee_id, fiscal_year);

CREATE TABLE IF NOT EXISTS oversight_visit (
  id text not null primary key check (length(id) = 26),
  project_id text not null check (length(project_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  visited_on text not null check (visited_on like '____-__-__'),
  visitors text not null check (substr(visitors, -1) <> ' '),
  observations text not null check (substr(observations, -1) <> ' '),
  found text not null check (length(found) <= 60 and substr(found, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (project_id) references oversight_project (id)
) strict;

CREATE INDEX oversight_visit_of on oversight_visit (project_id, visited_on);

CREATE TABLE IF NOT EXISTS oversight_letter (
  id text not null primary key check (length(id) = 26),
  project_id text not null check (length(project_id) = 26),
  visit_id text check (length(visit_id) = 26),
  addressee text not null check (length(addressee) <= 60 and substr(addressee, -1) <> ' '),
  letter text not null check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text not null check (sent_on like '____-__-__'),
  text text not null check (substr(text, -1) <> ' '),
  answered_on text check (answered_on like '____-__-__'),
  answer_letter text check (length(answer_letter) <= 255 and substr(answer_letter, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, owner_unit_id text check (length(owner_unit_id) = 26), due_on text check (due_on like '____-__-__'), answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  foreign key (project_id) references oversight_project (id),
  foreign key (visit_id) references oversight_visit (id),
  constraint notice_of_visit unique (visit_id)
) strict;

CREATE INDEX oversight_letter_of on oversight_letter (project_id, sent_on);

CREATE TABLE IF NOT EXISTS quality_assessment (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  form text check (length(form) <= 60 and substr(form, -1) <> ' '),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  edition text not null check (length(edition) <= 60 and substr(edition, -1) <> ' '),
  on_paper integer not null check (on_paper in (0, 1)),
  starts_on text not null check (starts_on like '____-__-__'),
  due_on text check (due_on like '____-__-__'),
  completed_on text check (completed_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  conclusion text check (length(conclusion) <= 60 and substr(conclusion, -1) <> ' '),
  summary text check (substr(summary, -1) <> ' '),
  improvement_plan_on text check (improvement_plan_on like '____-__-__'),
  document text,
  decision_id text check (length(decision_id) = 26),
  reported_on text check (reported_on like '____-__-__'),
  sent_on text check (sent_on like '____-__-__'),
  sent_letter text check (length(sent_letter) <= 255 and substr(sent_letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, verdict text check (length(verdict) <= 255 and substr(verdict, -1) <> ' '), verdict_by_name text check (length(verdict_by_name) <= 255 and substr(verdict_by_name, -1) <> ' '), stated_score text check (length(stated_score) <= 255 and substr(stated_score, -1) <> ' '), assessor_names text check (substr(assessor_names, -1) <> ' '), covers_all_standards integer check (covers_all_standards in (0, 1)), assessors_confirmed integer check (assessors_confirmed in (0, 1)), verdict_reason text check (substr(verdict_reason, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint quality_assessment_of_year unique (unit_id, fiscal_year, kind)
) strict;

CREATE TABLE IF NOT EXISTS practice_score (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  standard text not null check (length(standard) <= 60 and substr(standard, -1) <> ' '),
  practice text not null check (length(practice) <= 60 and substr(practice, -1) <> ' '),
  score text check (length(score) <= 60 and substr(score, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  evidence text check (substr(evidence, -1) <> ' '),
  gap text check (substr(gap, -1) <> ' '),
  remedy text check (substr(remedy, -1) <> ' '),
  draft_score text check (length(draft_score) <= 60 and substr(draft_score, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (assessment_id) references quality_assessment (id),
  constraint practice_of_assessment unique (assessment_id, standard, practice)
) strict;

CREATE TABLE IF NOT EXISTS improvement_action (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  standard text not null check (length(standard) <= 60 and substr(standard, -1) <> ' '),
  practice text not null check (length(practice) <= 60 and substr(practice, -1) <> ' '),
  gap text not null check (substr(gap, -1) <> ' '),
  remedy text not null check (substr(remedy, -1) <> ' '),
  owner_id text check (length(owner_id) = 26),
  owner_name text check (length(owner_name) <= 255 and substr(owner_name, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  done_on text check (done_on like '____-__-__'),
  closed_on text check (closed_on like '____-__-__'),
  carried_from_id text check (length(carried_from_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, recommendation text check (substr(recommendation, -1) <> ' '), is_listed integer check (is_listed in (0, 1)), same_as_id text check (length(same_as_id) = 26), planned_on text check (planned_on like '____-__-__'),
  foreign key (assessment_id) references quality_assessment (id)
) strict;

CREATE INDEX improvement_action_of on improvement_action (assessment_id);

CREATE INDEX improvement_action_due on improvement_action (unit_id, state, due_on);

CREATE TABLE IF NOT EXISTS improvement_follow_up (
  id text not null primary key check (length(id) = 26),
  action_id text not null check (length(action_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  words text not null check (substr(words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (action_id) references improvement_action (id)
) strict;

CREATE INDEX improvement_follow_up_of on improvement_follow_up (action_id, on_day);

CREATE TABLE IF NOT EXISTS cycle_step (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  place integer not null check (typeof(place) in ('integer', 'null')),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  documents text check (substr(documents, -1) <> ' '),
  due_on text not null check (due_on like '____-__-__'),
  owner_id text check (length(owner_id) = 26),
  owner_name text check (length(owner_name) <= 255 and substr(owner_name, -1) <> ' '),
  done_on text check (done_on like '____-__-__'),
  reference text check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  note text check (substr(note, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (assessment_id) references quality_assessment (id)
) strict;

CREATE INDEX cycle_step_of on cycle_step (assessment_id, place);

CREATE INDEX cycle_step_due on cycle_step (unit_id, done_on, due_on);

CREATE TABLE IF NOT EXISTS assessor (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  office text not null check (length(office) <= 255 and substr(office, -1) <> ' '),
  post text check (length(post) <= 255 and substr(post, -1) <> ' '),
  qualifications text not null,
  experience text check (substr(experience, -1) <> ' '),
  declared_on text check (declared_on like '____-__-__'),
  worked_until text check (worked_until like '____-__-__'),
  kin text check (substr(kin, -1) <> ' '),
  assessed_by_us_on text check (assessed_by_us_on like '____-__-__'),
  official_id text check (length(official_id) = 26),
  namesakes text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX assessor_of on assessor (unit_id, name);

CREATE TABLE IF NOT EXISTS assessment_assessor (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  assessor_id text not null check (length(assessor_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  role text not null check (length(role) <= 60 and substr(role, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  ended_on text check (ended_on like '____-__-__'),
  end_reason text check (substr(end_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, declared_on text check (declared_on like '____-__-__'), stays_author integer check (stays_author in (0, 1)),
  foreign key (assessment_id) references quality_assessment (id),
  foreign key (assessor_id) references assessor (id)
) strict;

CREATE INDEX assessment_assessor_of on assessment_assessor (assessment_id, from_day);

CREATE INDEX assessment_assessor_is on assessment_assessor (assessor_id);

CREATE INDEX assessment_assessor_account on assessment_assessor (account_id);

CREATE TABLE IF NOT EXISTS engagement_sample (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  seed text not null check (length(seed) <= 255 and substr(seed, -1) <> ' '),
  size integer not null check (typeof(size) in ('integer', 'null')),
  strata text not null check (length(strata) <= 60 and substr(strata, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  population text not null,
  population_hash text not null check (length(population_hash) = 64),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (assessment_id) references quality_assessment (id),
  constraint sample_of_assessment unique (assessment_id)
) strict;

CREATE TABLE IF NOT EXISTS sampled_engagement (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  stratum text check (length(stratum) <= 60 and substr(stratum, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  dropped integer not null check (dropped in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (assessment_id) references quality_assessment (id),
  foreign key (engagement_id) references engagement (id),
  constraint engagement_sampled_once unique (assessment_id, engagement_id)
) strict;

CREATE INDEX sampled_engagement_is on sampled_engagement (engagement_id);

CREATE TABLE IF NOT EXISTS assessor_note (
  id text not null primary key check (length(id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  account_id text not null check (length(account_id) = 26),
  about text check (length(about) <= 255 and substr(about, -1) <> ' '),
  words text not null check (substr(words, -1) <> ' '),
  written_at text not null,
  version integer not null,
  foreign key (assessment_id) references quality_assessment (id),
  foreign key (account_id) references account (id)
) strict;

CREATE INDEX assessor_note_of on assessor_note (assessment_id, account_id);

CREATE TABLE IF NOT EXISTS standard_evidence (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  edition text not null check (length(edition) <= 60 and substr(edition, -1) <> ' '),
  standard text not null check (length(standard) <= 60 and substr(standard, -1) <> ' '),
  conforms integer not null check (conforms in (0, 1)),
  words text not null check (substr(words, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  withdrawn_on text check (withdrawn_on like '____-__-__'),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  withdrawn_by_name text check (length(withdrawn_by_name) <= 255 and substr(withdrawn_by_name, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX standard_evidence_of on standard_evidence (unit_id, standard);

CREATE TABLE IF NOT EXISTS agreement (
  id text not null primary key check (length(id) = 26),
  framework text not null check (length(framework) <= 60 and substr(framework, -1) <> ' '),
  level text not null check (length(level) <= 60 and substr(level, -1) <> ' '),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  unit_id text not null check (length(unit_id) = 26),
  official_id text check (length(official_id) = 26),
  maker_name text not null check (length(maker_name) <= 255 and substr(maker_name, -1) <> ' '),
  maker_post text not null check (length(maker_post) <= 255 and substr(maker_post, -1) <> ' '),
  receiver_name text not null check (length(receiver_name) <= 255 and substr(receiver_name, -1) <> ' '),
  receiver_post text not null check (length(receiver_post) <= 255 and substr(receiver_post, -1) <> ' '),
  scale text not null check (length(scale) <= 60 and substr(scale, -1) <> ' '),
  periods text not null,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  maker_signed_on text check (maker_signed_on like '____-__-__'),
  receiver_signed_on text check (receiver_signed_on like '____-__-__'),
  signed_on text check (signed_on like '____-__-__'),
  decision_id text check (length(decision_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX agreement_by_year on agreement (fiscal_year, framework, unit_id);

CREATE INDEX agreement_by_unit on agreement (unit_id, fiscal_year);

CREATE INDEX agreement_by_official on agreement (official_id, fiscal_year);

CREATE TABLE IF NOT EXISTS indicator (
  id text not null primary key check (length(id) = 26),
  agreement_id text not null check (length(agreement_id) = 26),
  parent_id text check (length(parent_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  name text not null check (substr(name, -1) <> ' '),
  weight integer not null check (typeof(weight) in ('integer', 'null')),
  measure text not null check (length(measure) <= 255 and substr(measure, -1) <> ' '),
  direction text not null check (length(direction) <= 60 and substr(direction, -1) <> ' '),
  targets text not null,
  data_source text check (substr(data_source, -1) <> ' '),
  evidence text check (substr(evidence, -1) <> ' '),
  owner_official_id text check (length(owner_official_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, period_targets text, fraction text, roll_up text check (length(roll_up) <= 60 and substr(roll_up, -1) <> ' '), previous_id text check (length(previous_id) = 26),
  foreign key (agreement_id) references agreement (id),
  foreign key (parent_id) references indicator (id)
) strict;

CREATE INDEX indicator_by_agreement on indicator (agreement_id, number);

CREATE INDEX indicator_by_parent on indicator (parent_id);

CREATE INDEX indicator_by_owner on indicator (owner_official_id);

CREATE TABLE IF NOT EXISTS agreement_report (
  id text not null primary key check (length(id) = 26),
  agreement_id text not null check (length(agreement_id) = 26),
  period integer not null check (typeof(period) in ('integer', 'null')),
  ends_on text not null check (ends_on like '____-__-__'),
  achievements text check (substr(achievements, -1) <> ' '),
  obstacles text check (substr(obstacles, -1) <> ' '),
  plans text check (substr(plans, -1) <> ' '),
  score integer check (typeof(score) in ('integer', 'null')),
  scale text check (length(scale) <= 60 and substr(scale, -1) <> ' '),
  progress text,
  sent_on text check (sent_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, verified_on text check (verified_on like '____-__-__'), verified_by_name text check (length(verified_by_name) <= 255 and substr(verified_by_name, -1) <> ' '), return_reason text check (substr(return_reason, -1) <> ' '),
  foreign key (agreement_id) references agreement (id),
  constraint agreement_report_of unique (agreement_id, period)
) strict;

CREATE INDEX agreement_report_missing on agreement_report (sent_on, ends_on);

CREATE TABLE IF NOT EXISTS agreement_change (
  id text not null primary key check (length(id) = 26),
  agreement_id text not null check (length(agreement_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  reason text not null check (substr(reason, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  new_edition text not null,
  old_edition text,
  maker_signed_on text check (maker_signed_on like '____-__-__'),
  signed_on text check (signed_on like '____-__-__'),
  decision_id text check (length(decision_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (agreement_id) references agreement (id)
) strict;

CREATE INDEX agreement_change_of on agreement_change (agreement_id, edition);

CREATE TABLE IF NOT EXISTS appraisal_round (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  staff_kind text not null check (length(staff_kind) <= 60 and substr(staff_kind, -1) <> ' '),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  number integer not null check (typeof(number) in ('integer', 'null')),
  starts_on text not null check (starts_on like '____-__-__'),
  ends_on text not null check (ends_on like '____-__-__'),
  method text not null check (substr(method, -1) <> ' '),
  results_weight integer not null check (typeof(results_weight) in ('integer', 'null')),
  behaviour_weight integer not null check (typeof(behaviour_weight) in ('integer', 'null')),
  probation_results_weight integer not null check (typeof(probation_results_weight) in ('integer', 'null')),
  probation_behaviour_weight integer not null check (typeof(probation_behaviour_weight) in ('integer', 'null')),
  bands text not null,
  competencies text not null,
  late_limit integer check (typeof(late_limit) in ('integer', 'null')),
  agreed_by text not null check (agreed_by like '____-__-__'),
  scored_by text not null check (scored_by like '____-__-__'),
  reviewed_by text not null check (reviewed_by like '____-__-__'),
  acknowledged_by text not null check (acknowledged_by like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  decision_id text check (length(decision_id) = 26),
  approved_on text check (approved_on like '____-__-__'),
  announced_on text check (announced_on like '____-__-__'),
  announcement_number text check (length(announcement_number) <= 255 and substr(announcement_number, -1) <> ' '),
  opened_at text,
  told_on text check (told_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'), screened_on text check (screened_on like '____-__-__'), screening text check (substr(screening, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint appraisal_round_of_year unique (unit_id, staff_kind, fiscal_year, number)
) strict;

CREATE TABLE IF NOT EXISTS appraisal (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  position_title text check (length(position_title) <= 255 and substr(position_title, -1) <> ' '),
  position_level text check (length(position_level) <= 60 and substr(position_level, -1) <> ' '),
  on_probation integer not null check (on_probation in (0, 1)),
  results_weight integer not null check (typeof(results_weight) in ('integer', 'null')),
  behaviour_weight integer not null check (typeof(behaviour_weight) in ('integer', 'null')),
  assessor_id text check (length(assessor_id) = 26),
  assessor_office text check (length(assessor_office) <= 60 and substr(assessor_office, -1) <> ' '),
  reviewer_id text check (length(reviewer_id) = 26),
  reviewer_office text check (length(reviewer_office) <= 60 and substr(reviewer_office, -1) <> ' '),
  upper_id text check (length(upper_id) = 26),
  upper_office text check (length(upper_office) <= 60 and substr(upper_office, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  results_score integer check (typeof(results_score) in ('integer', 'null')),
  behaviour_score integer check (typeof(behaviour_score) in ('integer', 'null')),
  score integer check (typeof(score) in ('integer', 'null')),
  grade text check (length(grade) <= 60 and substr(grade, -1) <> ' '),
  scored_at text,
  told_on text check (told_on like '____-__-__'),
  acknowledged_on text check (acknowledged_on like '____-__-__'),
  refusal_witness text check (length(refusal_witness) <= 255 and substr(refusal_witness, -1) <> ' '),
  refusal_reason text check (substr(refusal_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (round_id) references appraisal_round (id),
  foreign key (official_id) references official (id),
  foreign key (unit_id) references unit (id),
  constraint appraisal_of_official unique (round_id, official_id)
) strict;

CREATE INDEX appraisal_by_unit on appraisal (round_id, unit_id, state);

CREATE INDEX appraisal_own on appraisal (official_id, round_id);

CREATE INDEX appraisal_to_assess on appraisal (assessor_id, state);

CREATE INDEX appraisal_to_review on appraisal (reviewer_id, state);

CREATE INDEX appraisal_to_review_above on appraisal (upper_id, state);

CREATE TABLE IF NOT EXISTS appraisal_share (
  id text not null primary key check (length(id) = 26),
  appraisal_id text not null check (length(appraisal_id) = 26),
  round_id text not null check (length(round_id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  number integer not null check (typeof(number) in ('integer', 'null')),
  starts_on text not null check (starts_on like '____-__-__'),
  ends_on text not null check (ends_on like '____-__-__'),
  days integer not null check (typeof(days) in ('integer', 'null')),
  assessor_id text check (length(assessor_id) = 26),
  assessor_office text check (length(assessor_office) <= 60 and substr(assessor_office, -1) <> ' '),
  assigned integer not null check (assigned in (0, 1)),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  results_score integer check (typeof(results_score) in ('integer', 'null')),
  behaviour_score integer check (typeof(behaviour_score) in ('integer', 'null')),
  comment text check (substr(comment, -1) <> ' '),
  self_comment text check (substr(self_comment, -1) <> ' '),
  self_assessed_at text,
  scored_at text,
  scored_by_name text check (length(scored_by_name) <= 255 and substr(scored_by_name, -1) <> ' '),
  on_paper integer not null check (on_paper in (0, 1)),
  version integer not null, assigned_after_leaving integer check (assigned_after_leaving in (0, 1)),
  foreign key (appraisal_id) references appraisal (id),
  constraint appraisal_share_number unique (appraisal_id, number)
) strict;

CREATE INDEX appraisal_share_to_score on appraisal_share (assessor_id, state);

CREATE TABLE IF NOT EXISTS unit_assessor (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  official_id text not null check (length(official_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  reason text not null check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX unit_assessor_of on unit_assessor (unit_id, from_day);

CREATE TABLE IF NOT EXISTS appraisal_item (
  id text not null primary key check (length(id) = 26),
  share_id text not null check (length(share_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  number integer not null check (typeof(number) in ('integer', 'null')),
  indicator_id text check (length(indicator_id) = 26),
  name text not null check (substr(name, -1) <> ' '),
  target text check (substr(target, -1) <> ' '),
  expected integer check (typeof(expected) in ('integer', 'null')),
  weight integer not null check (typeof(weight) in ('integer', 'null')),
  self_score integer check (typeof(self_score) in ('integer', 'null')),
  score integer check (typeof(score) in ('integer', 'null')),
  note text check (substr(note, -1) <> ' '),
  foreign key (share_id) references appraisal_share (id),
  constraint appraisal_item_number unique (share_id, kind, number)
) strict;

CREATE TABLE IF NOT EXISTS appraisal_review (
  id text not null primary key check (length(id) = 26),
  appraisal_id text not null check (length(appraisal_id) = 26),
  step text not null check (length(step) <= 60 and substr(step, -1) <> ' '),
  agrees integer not null check (agrees in (0, 1)),
  reason text check (substr(reason, -1) <> ' '),
  reviewed_on text not null check (reviewed_on like '____-__-__'),
  on_paper integer not null check (on_paper in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (appraisal_id) references appraisal (id),
  constraint appraisal_review_step unique (appraisal_id, step)
) strict;

CREATE TABLE IF NOT EXISTS appraisal_development (
  id text not null primary key check (length(id) = 26),
  appraisal_id text not null check (length(appraisal_id) = 26),
  need text not null check (substr(need, -1) <> ' '),
  way text not null check (substr(way, -1) <> ' '),
  period text not null check (length(period) <= 255 and substr(period, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (appraisal_id) references appraisal (id)
) strict;

CREATE INDEX appraisal_development_of on appraisal_development (appraisal_id);

CREATE TABLE IF NOT EXISTS appraisal_grievance (
  id text not null primary key check (length(id) = 26),
  appraisal_id text not null check (length(appraisal_id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  reason text not null check (substr(reason, -1) <> ' '),
  filed_on text not null check (filed_on like '____-__-__'),
  filed_with text not null check (length(filed_with) <= 255 and substr(filed_with, -1) <> ' '),
  outcome text check (substr(outcome, -1) <> ' '),
  decided_on text check (decided_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (appraisal_id) references appraisal (id)
) strict;

CREATE INDEX appraisal_grievance_of on appraisal_grievance (appraisal_id);

CREATE INDEX appraisal_grievance_open on appraisal_grievance (unit_id, decided_on);

CREATE TABLE IF NOT EXISTS agreement_import (
  id text not null primary key check (length(id) = 26),
  agreement_id text not null check (length(agreement_id) = 26),
  what text not null check (length(what) <= 60 and substr(what, -1) <> ' '),
  file_name text not null check (length(file_name) <= 255 and substr(file_name, -1) <> ' '),
  content text not null,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (agreement_id) references agreement (id)
) strict;

CREATE INDEX agreement_import_of on agreement_import (agreement_id, what);

CREATE TABLE IF NOT EXISTS appraisal_reminder (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  step text not null check (length(step) <= 60 and substr(step, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  sent_on text not null check (sent_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (round_id) references appraisal_round (id)
) strict;

CREATE INDEX appraisal_reminder_of on appraisal_reminder (round_id, unit_id, step);

CREATE TABLE IF NOT EXISTS appraisal_screening (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  committee_unit_id text not null check (length(committee_unit_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (round_id) references appraisal_round (id),
  foreign key (committee_id) references committee (id),
  constraint appraisal_screening_of_round unique (round_id)
) strict;

CREATE TABLE IF NOT EXISTS appraisal_opinion (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  appraisal_id text check (length(appraisal_id) = 26),
  unit_id text check (length(unit_id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  meeting_number text not null check (length(meeting_number) <= 255 and substr(meeting_number, -1) <> ' '),
  held_on text not null check (held_on like '____-__-__'),
  agrees integer not null check (agrees in (0, 1)),
  opinion text check (substr(opinion, -1) <> ' '),
  answer text check (length(answer) <= 60 and substr(answer, -1) <> ' '),
  answer_reason text check (substr(answer_reason, -1) <> ' '),
  answered_on text check (answered_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (round_id) references appraisal_round (id),
  foreign key (appraisal_id) references appraisal (id),
  foreign key (meeting_id) references meeting (id)
) strict;

CREATE INDEX appraisal_opinion_of on appraisal_opinion (round_id, appraisal_id);

CREATE TABLE IF NOT EXISTS appraisal_honours (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  percents text not null,
  published_on text not null check (published_on like '____-__-__'),
  number text not null check (length(number) <= 255 and substr(number, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (round_id) references appraisal_round (id),
  constraint appraisal_honours_of_round unique (round_id)
) strict;

CREATE TABLE IF NOT EXISTS agenda_offer (
  id text not null primary key check (length(id) = 26),
  committee_id text not null check (length(committee_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  background text check (substr(background, -1) <> ' '),
  proposal text check (substr(proposal, -1) <> ' '),
  secrecy text not null check (length(secrecy) <= 60 and substr(secrecy, -1) <> ' '),
  concerned text not null,
  note text check (substr(note, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  item_id text check (length(item_id) = 26),
  refusal text check (substr(refusal, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, kind text check (length(kind) <= 60 and substr(kind, -1) <> ' '), with_files integer check (with_files in (0, 1)), member_name text check (length(member_name) <= 255 and substr(member_name, -1) <> ' '), account_id text check (length(account_id) = 26), proposed_on text check (proposed_on like '____-__-__'), seen_at text, annex text check (substr(annex, -1) <> ' '),
  foreign key (committee_id) references committee (id),
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX agenda_offer_of on agenda_offer (subject_id);

CREATE INDEX agenda_offer_waiting on agenda_offer (state, committee_id);

CREATE TABLE IF NOT EXISTS keeper_recusal (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  account_id text not null check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  ground text not null check (length(ground) <= 60 and substr(ground, -1) <> ' '),
  lifted_at text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX keeper_recusal_of_item on keeper_recusal (item_id);

CREATE INDEX keeper_recusal_of_account on keeper_recusal (account_id);

CREATE TABLE IF NOT EXISTS resolution_letter (
  id text not null primary key check (length(id) = 26),
  resolution_id text not null check (length(resolution_id) = 26),
  concerned text check (length(concerned) <= 255 and substr(concerned, -1) <> ' '),
  addressee text not null check (length(addressee) <= 255 and substr(addressee, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  enclosure text check (substr(enclosure, -1) <> ' '),
  text text not null check (substr(text, -1) <> ' '),
  signer text not null check (length(signer) <= 255 and substr(signer, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (resolution_id) references resolution (id)
) strict;

CREATE INDEX resolution_letter_of on resolution_letter (resolution_id);

CREATE TABLE IF NOT EXISTS issued_paper (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  issued_on text not null check (issued_on like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  afterwards integer not null check (afterwards in (0, 1)),
  model text not null,
  sheet text not null check (substr(sheet, -1) <> ' '),
  hash text not null check (length(hash) = 64),
  named text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  constraint issued_paper_edition unique (subject_id, kind, edition)
) strict;

CREATE TRIGGER issued_paper_no_update before update on issued_paper for each row begin select raise(abort, 'issued_paper is append-only'); end;

CREATE TRIGGER issued_paper_no_replace before insert on issued_paper
     when exists (select 1 from issued_paper where id = new.id) begin select raise(abort, 'issued_paper is append-only'); end;

CREATE INDEX official_by_surname on official (surname, id);

CREATE INDEX finding_by_closing on finding (unit_id, closed_on);

CREATE INDEX official_retiring on official (retires_on, unit_id, status, id);

CREATE TABLE IF NOT EXISTS sent_table (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  area text not null check (length(area) <= 60 and substr(area, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  location text check (length(location) <= 255 and substr(location, -1) <> ' '),
  content_sealed text not null check (substr(content_sealed, -1) <> ' '),
  draft text,
  version integer not null
) strict;

CREATE INDEX sent_table_by_account on sent_table (account_id, id);

CREATE TABLE IF NOT EXISTS table_answer (
  id text not null primary key check (length(id) = 26),
  area text not null check (length(area) <= 60 and substr(area, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  mark text not null check (length(mark) = 64),
  question text not null check (substr(question, -1) <> ' '),
  heading text check (length(heading) <= 255 and substr(heading, -1) <> ' '),
  written text not null check (length(written) <= 255 and substr(written, -1) <> ' '),
  answer text not null check (length(answer) <= 255 and substr(answer, -1) <> ' '),
  choices text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  constraint table_answer_once unique (mark)
) strict;

CREATE INDEX table_answer_by_office on table_answer (area, unit_id);

CREATE TABLE IF NOT EXISTS finding_edition (
  id text not null primary key check (length(id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  content text not null,
  answer_days integer check (typeof(answer_days) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  proposed_by text check (length(proposed_by) = 26),
  proposed_on text not null check (proposed_on like '____-__-__'),
  ended_on text check (ended_on like '____-__-__'),
  ended_by_name text check (length(ended_by_name) <= 255 and substr(ended_by_name, -1) <> ' '),
  way text check (length(way) <= 60 and substr(way, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  dropped_words text check (substr(dropped_words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (finding_id) references finding (id)
) strict;

CREATE INDEX finding_edition_by_finding on finding_edition (finding_id, id);

CREATE INDEX auditable_by_origin on auditable (origin_id);

CREATE TABLE IF NOT EXISTS audit_tie (
  id text not null primary key check (length(id) = 26),
  auditable_id text not null check (length(auditable_id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  foreign key (auditable_id) references auditable (id),
  foreign key (engagement_id) references engagement (id),
  constraint audit_tie_once unique (auditable_id, engagement_id)
) strict;

CREATE TABLE IF NOT EXISTS matrix_row (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  objective text not null check (substr(objective, -1) <> ' '),
  risk text not null check (substr(risk, -1) <> ' '),
  likelihood integer not null check (typeof(likelihood) in ('integer', 'null')),
  impact integer not null check (typeof(impact) in ('integer', 'null')),
  control text check (substr(control, -1) <> ' '),
  control_owner text check (length(control_owner) <= 255 and substr(control_owner, -1) <> ' '),
  frequency text check (length(frequency) <= 60 and substr(frequency, -1) <> ' '),
  control_kind text check (length(control_kind) <= 60 and substr(control_kind, -1) <> ' '),
  test text check (substr(test, -1) <> ' '),
  hands text not null,
  result text check (length(result) <= 60 and substr(result, -1) <> ' '),
  result_note text check (substr(result_note, -1) <> ' '),
  result_on text check (result_on like '____-__-__'),
  result_by_name text check (length(result_by_name) <= 255 and substr(result_by_name, -1) <> ' '),
  after_draft_on text check (after_draft_on like '____-__-__'),
  version integer not null,
  foreign key (engagement_id) references engagement (id)
) strict;

CREATE INDEX matrix_row_by_engagement on matrix_row (engagement_id, position);

CREATE TABLE IF NOT EXISTS matrix_link (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  row_id text not null check (length(row_id) = 26),
  procedure_id text check (length(procedure_id) = 26),
  finding_id text check (length(finding_id) = 26),
  foreign key (engagement_id) references engagement (id),
  foreign key (row_id) references matrix_row (id),
  foreign key (procedure_id) references audit_procedure (id),
  foreign key (finding_id) references finding (id),
  check ((procedure_id is null) <> (finding_id is null)),
  constraint matrix_link_procedure unique (procedure_id, row_id),
  constraint matrix_link_finding unique (finding_id, row_id)
) strict;

CREATE INDEX matrix_link_by_engagement on matrix_link (engagement_id);

CREATE INDEX matrix_link_by_row on matrix_link (row_id);

CREATE TABLE IF NOT EXISTS matrix_template (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  subject text not null check (length(subject) <= 255 and substr(subject, -1) <> ' '),
  objective text not null check (substr(objective, -1) <> ' '),
  risk text not null check (substr(risk, -1) <> ' '),
  likelihood integer not null check (typeof(likelihood) in ('integer', 'null')),
  impact integer not null check (typeof(impact) in ('integer', 'null')),
  control text check (substr(control, -1) <> ' '),
  control_owner text check (length(control_owner) <= 255 and substr(control_owner, -1) <> ' '),
  frequency text check (length(frequency) <= 60 and substr(frequency, -1) <> ' '),
  control_kind text check (length(control_kind) <= 60 and substr(control_kind, -1) <> ' '),
  test text check (substr(test, -1) <> ' '),
  withdrawn integer not null check (withdrawn in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX matrix_template_by_unit on matrix_template (unit_id);

CREATE INDEX finding_by_auditable on finding (auditable_id);

CREATE INDEX finding_by_reply on finding (unit_id, reply_due_on);

CREATE TABLE IF NOT EXISTS source_reply (
  id text not null primary key check (length(id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  letter text not null check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text not null check (sent_on like '____-__-__'),
  was_due_on text check (was_due_on like '____-__-__'),
  words text check (substr(words, -1) <> ' '),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), round_counts_from text check (round_counts_from like '____-__-__'),
  foreign key (finding_id) references finding (id)
) strict;

CREATE INDEX source_reply_by_finding on source_reply (finding_id, id);

CREATE TABLE IF NOT EXISTS tort_case (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  auditor_id text check (length(auditor_id) = 26),
  closed_on text check (closed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (finding_id) references finding (id),
  constraint tort_case_of_finding unique (finding_id)
) strict;

CREATE INDEX tort_case_by_closing on tort_case (unit_id, closed_on);

CREATE TABLE IF NOT EXISTS tort_step (
  id text not null primary key check (length(id) = 26),
  case_id text not null check (length(case_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  outcome text check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  amount integer check (typeof(amount) in ('integer', 'null')),
  occurred_on text check (occurred_on like '____-__-__'),
  next_due_on text check (next_due_on like '____-__-__'),
  persons text check (substr(persons, -1) <> ' '),
  words text check (substr(words, -1) <> ' '),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (case_id) references tort_case (id)
) strict;

CREATE INDEX tort_step_by_case on tort_step (case_id, id);

CREATE TABLE IF NOT EXISTS ledger (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  file_name text not null check (length(file_name) <= 255 and substr(file_name, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  job_id text check (length(job_id) = 26),
  file_hash text check (length(file_hash) = 64),
  rows_hash text check (length(rows_hash) = 64),
  fields text,
  sheets text,
  row_count integer check (typeof(row_count) in ('integer', 'null')),
  unread_count integer check (typeof(unread_count) in ('integer', 'null')),
  total integer check (typeof(total) in ('integer', 'null')),
  first_day text check (first_day like '____-__-__'),
  last_day text check (last_day like '____-__-__'),
  control_total integer check (typeof(control_total) in ('integer', 'null')),
  control_count integer check (typeof(control_count) in ('integer', 'null')),
  control_source text check (length(control_source) <= 255 and substr(control_source, -1) <> ' '),
  difference_reason text check (substr(difference_reason, -1) <> ' '),
  confirmed_on text check (confirmed_on like '____-__-__'),
  confirmed_by_name text check (length(confirmed_by_name) <= 255 and substr(confirmed_by_name, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, withdrawn_on text check (withdrawn_on like '____-__-__'), withdrawal_reason text check (substr(withdrawal_reason, -1) <> ' '),
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX ledger_by_engagement on ledger (engagement_id, id);

CREATE TABLE IF NOT EXISTS ledger_result (
  id text not null primary key check (length(id) = 26),
  ledger_id text not null check (length(ledger_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  parameters text not null,
  job_id text check (length(job_id) = 26),
  hit_count integer check (typeof(hit_count) in ('integer', 'null')),
  row_count integer check (typeof(row_count) in ('integer', 'null')),
  amount integer check (typeof(amount) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  summary text,
  hits text, coverage text check (substr(coverage, -1) <> ' '), packed_hits text check (substr(packed_hits, -1) <> ' '),
  foreign key (ledger_id) references ledger (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX ledger_result_by_ledger on ledger_result (ledger_id, id);

CREATE TABLE IF NOT EXISTS ledger_finding (
  finding_id text not null primary key check (length(finding_id) = 26),
  result_id text not null check (length(result_id) = 26),
  hit integer check (typeof(hit) in ('integer', 'null')), line integer check (typeof(line) in ('integer', 'null')),
  foreign key (finding_id) references finding (id),
  foreign key (result_id) references ledger_result (id)
) strict;

CREATE INDEX ledger_finding_by_result on ledger_finding (result_id);

CREATE TABLE IF NOT EXISTS docket (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  reference text not null check (length(reference) <= 60 and substr(reference, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  channel text not null check (length(channel) <= 60 and substr(channel, -1) <> ' '),
  sender text check (length(sender) <= 255 and substr(sender, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  received_on text not null check (received_on like '____-__-__'),
  anonymous integer not null check (anonymous in (0, 1)),
  category text not null check (length(category) <= 60 and substr(category, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  against text check (substr(against, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  when_where text check (substr(when_where, -1) <> ' '),
  evidence text check (substr(evidence, -1) <> ' '),
  witnesses text check (substr(witnesses, -1) <> ' '),
  desk text check (length(desk) <= 60 and substr(desk, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  case_on text check (case_on like '____-__-__'),
  closed_on text check (closed_on like '____-__-__'),
  joined_to_id text check (length(joined_to_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  constraint docket_by_reference unique (reference)
) strict;

CREATE INDEX docket_by_case on docket (case_on, id);

CREATE INDEX docket_by_joined on docket (joined_to_id);

CREATE TABLE IF NOT EXISTS accused (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  official_id text check (length(official_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  post text check (length(post) <= 255 and substr(post, -1) <> ' '),
  personnel_type text check (length(personnel_type) <= 60 and substr(personnel_type, -1) <> ' '),
  position_type text check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  position_level text check (length(position_level) <= 60 and substr(position_level, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  agency text check (length(agency) <= 255 and substr(agency, -1) <> ' '),
  ministry text check (length(ministry) <= 255 and substr(ministry, -1) <> ' '),
  department text check (length(department) <= 255 and substr(department, -1) <> ' '),
  administration text check (length(administration) <= 60 and substr(administration, -1) <> ' '),
  removed_reason text check (substr(removed_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), account_id text check (length(account_id) = 26),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX accused_by_docket on accused (docket_id, id);

CREATE INDEX accused_by_official on accused (official_id);

CREATE TABLE IF NOT EXISTS docket_bar (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  official_id text check (length(official_id) = 26),
  account_id text check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  why text not null check (length(why) <= 60 and substr(why, -1) <> ' '),
  lifted_reason text check (substr(lifted_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX docket_bar_by_docket on docket_bar (docket_id);

CREATE INDEX docket_bar_by_account on docket_bar (account_id, docket_id);

CREATE INDEX docket_bar_by_official on docket_bar (official_id, docket_id);

CREATE TABLE IF NOT EXISTS docket_duty (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  official_id text check (length(official_id) = 26),
  account_id text check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  duty text not null check (length(duty) <= 60 and substr(duty, -1) <> ' '),
  until_on text check (until_on like '____-__-__'),
  ended_on text check (ended_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), rested_on text check (rested_on like '____-__-__'), letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX docket_duty_by_docket on docket_duty (docket_id);

CREATE INDEX docket_duty_by_account on docket_duty (account_id, docket_id);

CREATE TABLE IF NOT EXISTS docket_step (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  accused_id text check (length(accused_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  place integer check (typeof(place) in ('integer', 'null')),
  on_day text not null check (on_day like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  words text check (substr(words, -1) <> ' '),
  details text not null,
  said text not null,
  typed text,
  paper text,
  decision_id text check (length(decision_id) = 26),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), signature_id text check (length(signature_id) = 26),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX docket_step_by_docket on docket_step (docket_id, id);

CREATE INDEX docket_step_by_state on docket_step (state, docket_id);

CREATE TABLE IF NOT EXISTS complainant (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  identity_sealed text check (substr(identity_sealed, -1) <> ' '),
  wants_secrecy integer not null check (wants_secrecy in (0, 1)),
  names_governor integer not null check (names_governor in (0, 1)),
  receipt_hash text check (length(receipt_hash) = 64),
  letter_hash text not null check (length(letter_hash) = 64),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (docket_id) references docket (id),
  constraint complainant_by_receipt unique (receipt_hash)
) strict;

CREATE INDEX complainant_by_docket on complainant (docket_id, id);

CREATE INDEX complainant_by_letter on complainant (letter_hash);

CREATE TABLE IF NOT EXISTS custodian (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  account_id text not null check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (docket_id) references docket (id),
  constraint custodian_by_docket unique (docket_id)
) strict;

CREATE TABLE IF NOT EXISTS unsealing (
  id text not null primary key check (length(id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  account_id text not null check (length(account_id) = 26),
  reason text not null check (substr(reason, -1) <> ' '),
  noted_by_name text check (length(noted_by_name) <= 255 and substr(noted_by_name, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX unsealing_by_docket on unsealing (docket_id, id);

CREATE INDEX unsealing_by_noted on unsealing (noted_by_name, docket_id);

CREATE INDEX accused_by_account on accused (account_id);

CREATE INDEX docket_duty_by_end on docket_duty (ended_on, account_id, rested_on);

CREATE INDEX docket_in_order on docket (received_on, id, case_on, desk, state, unit_id, closed_on);

CREATE INDEX docket_open_in_order on docket (closed_on, received_on, id, case_on, desk, state, unit_id);

CREATE TABLE IF NOT EXISTS matter (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  number integer not null check (typeof(number) in ('integer', 'null')),
  received_on text not null check (received_on like '____-__-__'),
  channel text not null check (length(channel) <= 60 and substr(channel, -1) <> ' '),
  nature text not null check (length(nature) <= 60 and substr(nature, -1) <> ' '),
  topic text check (length(topic) <= 60 and substr(topic, -1) <> ' '),
  importance text check (length(importance) <= 60 and substr(importance, -1) <> ' '),
  urgent integer not null check (urgent in (0, 1)),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  district text check (length(district) <= 60 and substr(district, -1) <> ' '),
  subdistrict text check (length(subdistrict) <= 60 and substr(subdistrict, -1) <> ' '),
  spot text check (length(spot) <= 255 and substr(spot, -1) <> ' '),
  petitioner_kind text not null check (length(petitioner_kind) <= 60 and substr(petitioner_kind, -1) <> ' '),
  reply_way text not null check (length(reply_way) <= 60 and substr(reply_way, -1) <> ' '),
  may_share integer not null check (may_share in (0, 1)),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  told_on text check (told_on like '____-__-__'),
  outcome text check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  closed_on text check (closed_on like '____-__-__'),
  joined_to_id text check (length(joined_to_id) = 26),
  about_id text check (length(about_id) = 26),
  search_text text not null check (substr(search_text, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'), first_received_on text check (first_received_on like '____-__-__'), first_told_on text check (first_told_on like '____-__-__'), concern_asked_on text check (concern_asked_on like '____-__-__'), centre_only integer check (centre_only in (0, 1)),
  foreign key (unit_id) references unit (id),
  constraint matter_by_number unique (unit_id, fiscal_year, number)
) strict;

CREATE INDEX matter_by_state on matter (state, id);

CREATE INDEX matter_by_receipt on matter (received_on);

CREATE INDEX matter_by_agency on matter (agency_id, id);

CREATE INDEX matter_by_joined on matter (joined_to_id);

CREATE TABLE IF NOT EXISTS petitioner (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  identity_sealed text check (substr(identity_sealed, -1) <> ' '),
  name_index text check (length(name_index) = 64),
  phone_index text check (length(phone_index) = 64),
  receipt_hash text not null check (length(receipt_hash) = 64), other_phone_index text check (length(other_phone_index) = 64),
  foreign key (matter_id) references matter (id),
  constraint petitioner_by_matter unique (matter_id),
  constraint petitioner_by_receipt unique (receipt_hash)
) strict;

CREATE INDEX petitioner_by_name on petitioner (name_index);

CREATE INDEX petitioner_by_phone on petitioner (phone_index);

CREATE TABLE IF NOT EXISTS matter_note (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  words text not null check (substr(words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (matter_id) references matter (id)
) strict;

CREATE INDEX matter_note_by_matter on matter_note (matter_id, id);

CREATE TABLE IF NOT EXISTS telling (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  note_id text not null check (length(note_id) = 26),
  what text not null check (length(what) <= 60 and substr(what, -1) <> ' '),
  way text not null check (length(way) <= 60 and substr(way, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  stands integer not null check (stands in (0, 1)),
  helped text check (length(helped) <= 60 and substr(helped, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), withdrawn_on text check (withdrawn_on like '____-__-__'), copy_of_id text check (length(copy_of_id) = 26),
  foreign key (matter_id) references matter (id)
) strict;

CREATE INDEX telling_by_matter on telling (matter_id, id);

CREATE TABLE IF NOT EXISTS handover (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  docket_id text not null check (length(docket_id) = 26),
  complainant_id text check (length(complainant_id) = 26),
  handed_on text check (handed_on like '____-__-__'),
  told_on text check (told_on like '____-__-__'),
  came_on text check (came_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (matter_id) references matter (id),
  foreign key (docket_id) references docket (id)
) strict;

CREATE INDEX handover_by_matter on handover (matter_id, id);

CREATE INDEX handover_by_docket on handover (docket_id);

CREATE INDEX matter_note_by_kind on matter_note (kind, on_day);

CREATE TABLE IF NOT EXISTS link (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  origin_id text not null check (length(origin_id) = 26),
  agency_id text check (length(agency_id) = 26),
  agency_name text not null check (length(agency_name) <= 255 and substr(agency_name, -1) <> ' '),
  addressee text not null check (length(addressee) <= 255 and substr(addressee, -1) <> ' '),
  exempt integer not null check (exempt in (0, 1)),
  asked integer not null check (asked in (0, 1)),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  spot text check (substr(spot, -1) <> ' '),
  so_far text not null check (length(so_far) <= 60 and substr(so_far, -1) <> ' '),
  informant text not null check (length(informant) <= 60 and substr(informant, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  past integer not null check (past in (0, 1)),
  hidden integer not null check (hidden in (0, 1)),
  ready_on text not null check (ready_on like '____-__-__'),
  year integer check (typeof(year) in ('integer', 'null')),
  number integer check (typeof(number) in ('integer', 'null')),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  received_on text check (received_on like '____-__-__'),
  counts_from text check (counts_from like '____-__-__'),
  due_on text check (due_on like '____-__-__'),
  reported_on text check (reported_on like '____-__-__'),
  last_news_on text check (last_news_on like '____-__-__'),
  reminders integer not null check (typeof(reminders) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, enclosures text check (substr(enclosures, -1) <> ' '), enclosed_files text, signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id),
  foreign key (matter_id) references matter (id),
  foreign key (origin_id) references matter (id),
  constraint link_by_number unique (unit_id, year, number)
) strict;

CREATE INDEX link_by_matter on link (matter_id);

CREATE INDEX link_by_origin on link (origin_id);

CREATE INDEX link_by_state on link (state, due_on);

CREATE INDEX link_by_agency on link (agency_id, state);

CREATE TABLE IF NOT EXISTS link_entry (
  id text not null primary key check (length(id) = 26),
  link_id text not null check (length(link_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  on_day text not null check (on_day like '____-__-__'),
  words text check (substr(words, -1) <> ' '),
  on_paper integer not null check (on_paper in (0, 1)),
  nth integer check (typeof(nth) in ('integer', 'null')),
  due_on text check (due_on like '____-__-__'),
  agency_id text check (length(agency_id) = 26),
  agency_name text check (length(agency_name) <= 255 and substr(agency_name, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), letter text check (length(letter) <= 60 and substr(letter, -1) <> ' '),
  foreign key (link_id) references link (id)
) strict;

CREATE INDEX link_entry_by_link on link_entry (link_id, id);

CREATE TABLE IF NOT EXISTS matter_entry (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  foreign key (matter_id) references matter (id)
) strict;

CREATE INDEX matter_by_about on matter (about_id);

CREATE INDEX matter_by_year on matter (fiscal_year, id);

CREATE TABLE IF NOT EXISTS consumer_dispute (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  firm_name text not null check (length(firm_name) <= 255 and substr(firm_name, -1) <> ' '),
  firm_tax_number text check (length(firm_tax_number) <= 60 and substr(firm_tax_number, -1) <> ' '),
  firm_address text check (substr(firm_address, -1) <> ' '),
  goods text not null check (length(goods) <= 255 and substr(goods, -1) <> ' '),
  bought_on text check (bought_on like '____-__-__'),
  price integer check (typeof(price) in ('integer', 'null')),
  paid_by text check (length(paid_by) <= 60 and substr(paid_by, -1) <> ' '),
  damage text not null check (substr(damage, -1) <> ' '),
  wish text not null check (substr(wish, -1) <> ' '),
  evidence text check (substr(evidence, -1) <> ' '),
  evidence_complete integer not null check (evidence_complete in (0, 1)),
  notices text not null check (substr(notices, -1) <> ' '),
  may_name integer not null check (may_name in (0, 1)),
  evidence_wanted text check (substr(evidence_wanted, -1) <> ' '),
  evidence_asked_on text check (evidence_asked_on like '____-__-__'),
  evidence_letter text check (length(evidence_letter) <= 255 and substr(evidence_letter, -1) <> ' '),
  settled_on text check (settled_on like '____-__-__'),
  terms text check (substr(terms, -1) <> ' '),
  unsettled_known_on text check (unsettled_known_on like '____-__-__'),
  unsettled_why text check (length(unsettled_why) <= 60 and substr(unsettled_why, -1) <> ' '),
  referred_on text check (referred_on like '____-__-__'),
  opinion text check (substr(opinion, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  decided_on text check (decided_on like '____-__-__'),
  decision text check (substr(decision, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, notices_told_on text check (notices_told_on like '____-__-__'), second_letter text check (length(second_letter) <= 255 and substr(second_letter, -1) <> ' '),
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS mediation (
  id text not null primary key check (length(id) = 26),
  dispute_id text not null check (length(dispute_id) = 26),
  round integer not null check (typeof(round) in ('integer', 'null')),
  invited_on text not null check (invited_on like '____-__-__'),
  planned_on text not null check (planned_on like '____-__-__'),
  begins_at text not null check (length(begins_at) <= 60 and substr(begins_at, -1) <> ' '),
  venue text not null check (length(venue) <= 255 and substr(venue, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  held_on text check (held_on like '____-__-__'),
  present text check (substr(present, -1) <> ' '),
  offer text check (substr(offer, -1) <> ' '),
  result text check (length(result) <= 60 and substr(result, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), withdrawn_on text check (withdrawn_on like '____-__-__'), second_letter text check (length(second_letter) <= 255 and substr(second_letter, -1) <> ' '),
  foreign key (dispute_id) references consumer_dispute (id),
  constraint mediation_by_dispute unique (dispute_id, round)
) strict;

CREATE TABLE IF NOT EXISTS permission_manual (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  first_id text check (length(first_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  agency text not null check (length(agency) <= 255 and substr(agency, -1) <> ' '),
  steps text not null check (substr(steps, -1) <> ' '),
  papers text not null check (substr(papers, -1) <> ' '),
  days integer not null check (typeof(days) in ('integer', 'null')),
  fee integer not null check (typeof(fee) in ('integer', 'null')),
  published_on text not null check (published_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX permission_manual_by_state on permission_manual (state);

CREATE TABLE IF NOT EXISTS permission_request (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  number integer not null check (typeof(number) in ('integer', 'null')),
  manual_id text not null check (length(manual_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  applicant text not null check (length(applicant) <= 255 and substr(applicant, -1) <> ' '),
  contact_sealed text not null check (substr(contact_sealed, -1) <> ' '),
  received_on text not null check (received_on like '____-__-__'),
  gaps text not null check (substr(gaps, -1) <> ' '),
  lacking text not null check (substr(lacking, -1) <> ' '),
  supply_by text check (supply_by like '____-__-__'),
  complete_on text check (complete_on like '____-__-__'),
  due_on text check (due_on like '____-__-__'),
  decided_on text check (decided_on like '____-__-__'),
  decision text check (length(decision) <= 60 and substr(decision, -1) <> ' '),
  grounds text check (substr(grounds, -1) <> ' '),
  told_on text check (told_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (manual_id) references permission_manual (id),
  constraint permission_request_by_number unique (unit_id, fiscal_year, number)
) strict;

CREATE INDEX permission_request_by_state on permission_request (state, id);

CREATE TABLE IF NOT EXISTS permission_delay (
  id text not null primary key check (length(id) = 26),
  request_id text not null check (length(request_id) = 26),
  explained_on text not null check (explained_on like '____-__-__'),
  why text not null check (substr(why, -1) <> ' '),
  expected_on text check (expected_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '), withdrawn_on text check (withdrawn_on like '____-__-__'), round_counts_from text check (round_counts_from like '____-__-__'), second_letter text check (length(second_letter) <= 255 and substr(second_letter, -1) <> ' '),
  foreign key (request_id) references permission_request (id)
) strict;

CREATE INDEX permission_delay_by_request on permission_delay (request_id, id);

CREATE TABLE IF NOT EXISTS matter_standing (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  topic text check (length(topic) <= 60 and substr(topic, -1) <> ' '),
  nature text not null check (length(nature) <= 60 and substr(nature, -1) <> ' '),
  progress text not null check (length(progress) <= 60 and substr(progress, -1) <> ' '),
  closed_on text check (closed_on like '____-__-__'),
  foreign key (matter_id) references matter (id),
  constraint matter_standing_by_matter unique (matter_id, from_day)
) strict;

CREATE TABLE IF NOT EXISTS outside_number (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  system_name text not null check (length(system_name) <= 60 and substr(system_name, -1) <> ' '),
  reference text check (length(reference) <= 60 and substr(reference, -1) <> ' '),
  reference_key text check (length(reference_key) <= 60 and substr(reference_key, -1) <> ' '),
  keyed_on text check (keyed_on like '____-__-__'),
  keyed_version integer not null check (typeof(keyed_version) in ('integer', 'null')),
  version integer not null,
  foreign key (matter_id) references matter (id),
  foreign key (unit_id) references unit (id),
  constraint outside_number_by_matter unique (matter_id, system_name),
  constraint outside_number_by_reference unique (unit_id, system_name, reference_key)
) strict;

CREATE TABLE IF NOT EXISTS outside_layout (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  system_name text not null check (length(system_name) <= 60 and substr(system_name, -1) <> ' '),
  headings text not null check (substr(headings, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint outside_layout_by_system unique (unit_id, system_name)
) strict;

CREATE TABLE IF NOT EXISTS site_visit (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  visited_on text not null check (visited_on like '____-__-__'),
  place text not null check (length(place) <= 255 and substr(place, -1) <> ' '),
  coordinates text check (length(coordinates) <= 60 and substr(coordinates, -1) <> ' '),
  visitors text not null check (substr(visitors, -1) <> ' '),
  found text not null check (substr(found, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (matter_id) references matter (id)
) strict;

CREATE INDEX site_visit_by_matter on site_visit (matter_id, visited_on);

CREATE TABLE IF NOT EXISTS outing (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  on_day text not null check (on_day like '____-__-__'),
  district text not null check (length(district) <= 60 and substr(district, -1) <> ' '),
  subdistrict text not null check (length(subdistrict) <= 60 and substr(subdistrict, -1) <> ' '),
  villages text not null check (length(villages) <= 255 and substr(villages, -1) <> ' '),
  officers text not null check (substr(officers, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  postponed_from text check (postponed_from like '____-__-__'),
  why text check (substr(why, -1) <> ' '),
  people integer check (typeof(people) in ('integer', 'null')),
  served text check (substr(served, -1) <> ' '),
  remarks text check (substr(remarks, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX outing_by_day on outing (on_day);

CREATE TABLE IF NOT EXISTS outing_matter (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  outing_id text not null check (length(outing_id) = 26),
  foreign key (matter_id) references matter (id),
  foreign key (outing_id) references outing (id),
  constraint outing_matter_by_matter unique (matter_id)
) strict;

CREATE INDEX outing_matter_by_outing on outing_matter (outing_id);

CREATE TABLE IF NOT EXISTS duty (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  list_year integer not null check (typeof(list_year) in ('integer', 'null')),
  list_hash text not null check (length(list_hash) = 64),
  list_source text not null check (substr(list_source, -1) <> ' '),
  list_certainty text not null check (length(list_certainty) <= 60 and substr(list_certainty, -1) <> ' '),
  more text not null,
  closed_on text check (closed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'), list_edited_on text check (list_edited_on like '____-__-__'), list_confirmed_on text check (list_confirmed_on like '____-__-__'), list_confirmed_by_name text check (length(list_confirmed_by_name) <= 255 and substr(list_confirmed_by_name, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint duty_of_year unique (unit_id, kind, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS duty_item (
  id text not null primary key check (length(id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  code text not null check (length(code) <= 60 and substr(code, -1) <> ' '),
  position integer not null check (typeof(position) in ('integer', 'null')),
  listed integer not null check (listed in (0, 1)),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  demands text not null,
  page text check (length(page) <= 60 and substr(page, -1) <> ' '),
  years_back integer not null check (typeof(years_back) in ('integer', 'null')),
  more text not null,
  owner_id text check (length(owner_id) = 26),
  due_on text not null check (due_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  met text not null,
  done_on text check (done_on like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, done_by text check (length(done_by) <= 60 and substr(done_by, -1) <> ' '), record_on text check (record_on like '____-__-__'), waived_on text check (waived_on like '____-__-__'),
  foreign key (duty_id) references duty (id),
  foreign key (unit_id) references unit (id),
  foreign key (owner_id) references account (id),
  constraint duty_item_code unique (duty_id, code)
) strict;

CREATE INDEX duty_item_owner on duty_item (owner_id, state);

CREATE TABLE IF NOT EXISTS duty_evidence (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  form text not null check (length(form) <= 60 and substr(form, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  url text check (substr(url, -1) <> ' '),
  page text check (length(page) <= 60 and substr(page, -1) <> ' '),
  fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  on_day text not null check (on_day like '____-__-__'),
  withdrawn_on text check (withdrawn_on like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (item_id) references duty_item (id),
  foreign key (duty_id) references duty (id)
) strict;

CREATE INDEX duty_evidence_item on duty_evidence (item_id);

CREATE INDEX duty_evidence_duty on duty_evidence (duty_id);

CREATE TABLE IF NOT EXISTS ethics_year (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  duty_id text not null check (length(duty_id) = 26),
  responsible text not null check (length(responsible) <= 255 and substr(responsible, -1) <> ' '),
  named_by text check (length(named_by) <= 255 and substr(named_by, -1) <> ' '),
  remarks text check (substr(remarks, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '), named_on text check (named_on like '____-__-__'), plan_request_id text check (length(plan_request_id) = 26), report_request_id text check (length(report_request_id) = 26),
  foreign key (unit_id) references unit (id),
  foreign key (duty_id) references duty (id),
  constraint ethics_year_duty unique (duty_id)
) strict;

CREATE TABLE IF NOT EXISTS ethics_activity (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  duty_id text not null check (length(duty_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  held_on text not null check (held_on like '____-__-__'),
  staff integer not null check (typeof(staff) in ('integer', 'null')),
  citizens integer not null check (typeof(citizens) in ('integer', 'null')),
  words text check (substr(words, -1) <> ' '), planned_id text check (length(planned_id) = 26),
  foreign key (unit_id) references unit (id),
  foreign key (duty_id) references duty (id)
) strict;

CREATE INDEX ethics_activity_duty on ethics_activity (duty_id);

CREATE TABLE IF NOT EXISTS ethics_question (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  account_id text not null check (length(account_id) = 26),
  asked_on text not null check (asked_on like '____-__-__'),
  question text not null check (substr(question, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  answered_on text check (answered_on like '____-__-__'),
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  for_all text check (substr(for_all, -1) <> ' '), withdrawn_on text check (withdrawn_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (account_id) references account (id)
) strict;

CREATE INDEX ethics_question_account on ethics_question (account_id);

CREATE TABLE IF NOT EXISTS ethics_breach (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  official_id text not null check (length(official_id) = 26),
  standard text not null check (length(standard) <= 255 and substr(standard, -1) <> ' '),
  what text not null check (substr(what, -1) <> ' '),
  measure text not null check (length(measure) <= 60 and substr(measure, -1) <> ' '),
  ordered_by text not null check (length(ordered_by) <= 255 and substr(ordered_by, -1) <> ' '),
  ordered_on text not null check (ordered_on like '____-__-__'),
  result text check (substr(result, -1) <> ' '),
  retracted_on text check (retracted_on like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX ethics_breach_official on ethics_breach (official_id);

CREATE TABLE IF NOT EXISTS gift_policy (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  words text not null check (substr(words, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  declared_on text check (declared_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS interest (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  official_id text not null check (length(official_id) = 26),
  nature text not null check (length(nature) <= 60 and substr(nature, -1) <> ' '),
  held_by text not null check (length(held_by) <= 60 and substr(held_by, -1) <> ' '),
  party text not null check (length(party) <= 255 and substr(party, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  words text check (substr(words, -1) <> ' '),
  declared_on text not null check (declared_on like '____-__-__'),
  given_up_on text check (given_up_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, withdrawn_on text check (withdrawn_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX interest_official on interest (official_id);

CREATE TABLE IF NOT EXISTS post_change (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  official_id text not null check (length(official_id) = 26),
  order_id text not null check (length(order_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  post_taken text check (substr(post_taken, -1) <> ' '),
  post_left text check (substr(post_left, -1) <> ' '),
  ordered_on text not null check (ordered_on like '____-__-__'),
  effective_on text not null check (effective_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  declared_on text check (declared_on like '____-__-__'),
  nacc_told_on text check (nacc_told_on like '____-__-__'),
  nacc_letter text check (length(nacc_letter) <= 255 and substr(nacc_letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id),
  foreign key (order_id) references personnel_order (id),
  constraint post_change_of_order unique (order_id, official_id)
) strict;

CREATE INDEX post_change_official on post_change (official_id);

CREATE TABLE IF NOT EXISTS disclosure (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  published_on text not null check (published_on like '____-__-__'),
  url text check (substr(url, -1) <> ' '),
  pages text not null,
  content text not null,
  withdrawn_on text check (withdrawn_on like '____-__-__'),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, title text check (length(title) <= 255 and substr(title, -1) <> ' '), evidence_id text check (length(evidence_id) = 26),
  foreign key (item_id) references duty_item (id),
  foreign key (duty_id) references duty (id),
  constraint disclosure_edition unique (item_id, edition)
) strict;

CREATE INDEX disclosure_duty on disclosure (duty_id, state);

CREATE TABLE IF NOT EXISTS disclosure_score (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  score integer not null check (typeof(score) in ('integer', 'null')),
  remark text check (substr(remark, -1) <> ' '),
  explanation text check (substr(explanation, -1) <> ' '),
  final_score integer check (typeof(final_score) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (item_id) references duty_item (id),
  foreign key (duty_id) references duty (id),
  constraint disclosure_score_item unique (item_id)
) strict;

CREATE INDEX disclosure_score_duty on disclosure_score (duty_id);

CREATE TABLE IF NOT EXISTS ita_result (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  iit integer not null check (typeof(iit) in ('integer', 'null')),
  eit integer not null check (typeof(eit) in ('integer', 'null')),
  oit integer not null check (typeof(oit) in ('integer', 'null')),
  total integer not null check (typeof(total) in ('integer', 'null')),
  analysis text check (substr(analysis, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint ita_result_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS integrity_measure (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  plan text not null check (length(plan) <= 60 and substr(plan, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  goal text not null check (substr(goal, -1) <> ' '),
  owner text not null check (length(owner) <= 255 and substr(owner, -1) <> ' '),
  due_on text not null check (due_on like '____-__-__'),
  budget integer not null check (typeof(budget) in ('integer', 'null')),
  result text check (substr(result, -1) <> ' '),
  spent integer check (typeof(spent) in ('integer', 'null')),
  done_on text check (done_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX integrity_measure_year on integrity_measure (unit_id, fiscal_year);

CREATE TABLE IF NOT EXISTS pmqa_assessment (
  id text not null primary key check (length(id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  mission text check (substr(mission, -1) <> ' '),
  products text check (substr(products, -1) <> ' '),
  assets text check (substr(assets, -1) <> ' '),
  laws text check (substr(laws, -1) <> ' '),
  structure text check (substr(structure, -1) <> ' '),
  clients text check (substr(clients, -1) <> ' '),
  partners text check (substr(partners, -1) <> ' '),
  competition text check (substr(competition, -1) <> ' '),
  challenges text check (substr(challenges, -1) <> ' '),
  improving text check (substr(improving, -1) <> ' '),
  staff text not null,
  profile_updated_on text check (profile_updated_on like '____-__-__'),
  reviewed_on text check (reviewed_on like '____-__-__'),
  marks text,
  approved_on text check (approved_on like '____-__-__'),
  submitted_on text check (submitted_on like '____-__-__'),
  assessed_on text check (assessed_on like '____-__-__'),
  assessor_scores text,
  assessor_note text check (substr(assessor_note, -1) <> ' '),
  indicator_id text check (length(indicator_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, first_submitted_on text check (first_submitted_on like '____-__-__'), own_totals text check (substr(own_totals, -1) <> ' '), assessor_totals text check (substr(assessor_totals, -1) <> ' '),
  foreign key (duty_id) references duty (id),
  foreign key (unit_id) references unit (id),
  constraint pmqa_assessment_duty unique (duty_id)
) strict;

CREATE TABLE IF NOT EXISTS pmqa_answer (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  approach text check (substr(approach, -1) <> ' '),
  deployment text check (substr(deployment, -1) <> ' '),
  outcome text check (substr(outcome, -1) <> ' '),
  ties text not null,
  claims text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (item_id) references duty_item (id),
  foreign key (duty_id) references duty (id),
  foreign key (unit_id) references unit (id),
  constraint pmqa_answer_item unique (item_id)
) strict;

CREATE INDEX pmqa_answer_duty on pmqa_answer (duty_id);

CREATE TABLE IF NOT EXISTS development_year (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  aims text not null check (substr(aims, -1) <> ' '),
  budget integer not null check (typeof(budget) in ('integer', 'null')),
  staff_budget integer check (typeof(staff_budget) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, approved_on text check (approved_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  constraint development_year_once unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS course (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  need text check (length(need) <= 255 and substr(need, -1) <> ' '),
  provider text not null check (length(provider) <= 60 and substr(provider, -1) <> ' '),
  organiser text check (length(organiser) <= 255 and substr(organiser, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  training_kind text not null check (length(training_kind) <= 60 and substr(training_kind, -1) <> ' '),
  starts_on text not null check (starts_on like '____-__-__'),
  ends_on text not null check (ends_on like '____-__-__'),
  hours integer not null check (typeof(hours) in ('integer', 'null')),
  venue text check (length(venue) <= 255 and substr(venue, -1) <> ' '),
  audience text check (length(audience) <= 255 and substr(audience, -1) <> ' '),
  places integer not null check (typeof(places) in ('integer', 'null')),
  budget integer not null check (typeof(budget) in ('integer', 'null')),
  funds text check (length(funds) <= 255 and substr(funds, -1) <> ' '),
  cost integer check (typeof(cost) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX course_year on course (unit_id, fiscal_year);

CREATE TABLE IF NOT EXISTS course_participant (
  id text not null primary key check (length(id) = 26),
  course_id text not null check (length(course_id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  post text check (substr(post, -1) <> ' '),
  position_level text check (length(position_level) <= 255 and substr(position_level, -1) <> ' '),
  result text not null check (length(result) <= 60 and substr(result, -1) <> ' '),
  certificate text check (length(certificate) <= 255 and substr(certificate, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (course_id) references course (id),
  foreign key (official_id) references official (id),
  foreign key (unit_id) references unit (id),
  constraint course_participant_once unique (course_id, official_id)
) strict;

CREATE INDEX course_participant_official on course_participant (official_id);

CREATE TABLE IF NOT EXISTS individual_plan (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  appraisal_id text check (length(appraisal_id) = 26),
  superior_id text check (length(superior_id) = 26),
  superior_name text not null check (substr(superior_name, -1) <> ' '),
  upper_id text check (length(upper_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  official_agreed_on text check (official_agreed_on like '____-__-__'),
  superior_agreed_on text check (superior_agreed_on like '____-__-__'),
  superior_agreed_by text check (substr(superior_agreed_by, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (official_id) references official (id),
  foreign key (unit_id) references unit (id),
  foreign key (appraisal_id) references appraisal (id),
  foreign key (superior_id) references official (id),
  foreign key (upper_id) references official (id),
  constraint individual_plan_once unique (official_id, fiscal_year)
) strict;

CREATE INDEX individual_plan_superior on individual_plan (superior_id, state);

CREATE INDEX individual_plan_year on individual_plan (fiscal_year, unit_id);

CREATE TABLE IF NOT EXISTS plan_activity (
  id text not null primary key check (length(id) = 26),
  plan_id text not null check (length(plan_id) = 26),
  need text not null check (substr(need, -1) <> ' '),
  method text check (length(method) <= 60 and substr(method, -1) <> ' '),
  way text check (substr(way, -1) <> ' '),
  starts_on text not null check (starts_on like '____-__-__'),
  ends_on text not null check (ends_on like '____-__-__'),
  progress text not null check (length(progress) <= 60 and substr(progress, -1) <> ' '),
  hours integer check (typeof(hours) in ('integer', 'null')),
  result text check (substr(result, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (plan_id) references individual_plan (id)
) strict;

CREATE INDEX plan_activity_plan on plan_activity (plan_id);

CREATE TABLE IF NOT EXISTS comparison (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  system text not null check (length(system) <= 60 and substr(system, -1) <> ' '),
  covers text not null check (length(covers) <= 60 and substr(covers, -1) <> ' '),
  file_name text not null check (length(file_name) <= 255 and substr(file_name, -1) <> ' '),
  people integer not null check (typeof(people) in ('integer', 'null')),
  alike integer not null check (typeof(alike) in ('integer', 'null')),
  compared text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS difference (
  id text not null primary key check (length(id) = 26),
  comparison_id text not null check (length(comparison_id) = 26),
  place integer not null check (typeof(place) in ('integer', 'null')),
  unit_id text not null check (length(unit_id) = 26),
  official_id text check (length(official_id) = 26),
  name text not null check (substr(name, -1) <> ' '),
  about text not null check (length(about) <= 60 and substr(about, -1) <> ' '),
  ours text check (substr(ours, -1) <> ' '),
  theirs text check (substr(theirs, -1) <> ' '),
  person_sealed text check (substr(person_sealed, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  settled_on text check (settled_on like '____-__-__'),
  settled_by_name text check (length(settled_by_name) <= 255 and substr(settled_by_name, -1) <> ' '),
  foreign key (comparison_id) references comparison (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX difference_of_comparison on difference (comparison_id, place);

CREATE INDEX difference_state on difference (state);

CREATE TABLE IF NOT EXISTS keyed_line (
  id text not null primary key check (length(id) = 26),
  order_id text not null check (length(order_id) = 26),
  official_id text not null check (length(official_id) = 26),
  stale integer not null check (stale in (0, 1)),
  keyed_on text not null check (keyed_on like '____-__-__'),
  keyed_by_name text not null check (length(keyed_by_name) <= 255 and substr(keyed_by_name, -1) <> ' '),
  foreign key (order_id) references personnel_order (id)
) strict;

CREATE INDEX keyed_line_order on keyed_line (order_id);

CREATE INDEX keyed_line_stale on keyed_line (stale);

CREATE TABLE IF NOT EXISTS commission_letter (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  number text not null check (length(number) <= 255 and substr(number, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  dated_on text not null check (dated_on like '____-__-__'),
  due_on text check (due_on like '____-__-__'),
  answered_on text check (answered_on like '____-__-__'),
  answerer text check (length(answerer) <= 255 and substr(answerer, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS decoration_proposal (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  official_id text not null check (length(official_id) = 26),
  year integer not null check (typeof(year) in ('integer', 'null')),
  family text not null check (length(family) <= 60 and substr(family, -1) <> ' '),
  decoration text not null check (length(decoration) <= 255 and substr(decoration, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  ground text check (substr(ground, -1) <> ' '),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  gazette text check (length(gazette) <= 255 and substr(gazette, -1) <> ' '),
  granted_on text check (granted_on like '____-__-__'),
  why_dropped text check (substr(why_dropped, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id),
  constraint decoration_proposal_once unique (year, official_id, family)
) strict;

CREATE TABLE IF NOT EXISTS control_report (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  due_on text not null check (due_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  environment text check (substr(environment, -1) <> ' '),
  risk_assessment text check (substr(risk_assessment, -1) <> ' '),
  activities text check (substr(activities, -1) <> ' '),
  information text check (substr(information, -1) <> ' '),
  monitoring text check (substr(monitoring, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  addressee text check (length(addressee) <= 255 and substr(addressee, -1) <> ' '),
  content text,
  signed_on text check (signed_on like '____-__-__'),
  sent_on text check (sent_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, forms_sent text check (substr(forms_sent, -1) <> ' '), signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id),
  constraint control_report_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS control_assessment (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  province_id text not null check (length(province_id) = 26),
  report_id text not null check (length(report_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  environment text check (substr(environment, -1) <> ' '),
  risk_assessment text check (substr(risk_assessment, -1) <> ' '),
  activities text check (substr(activities, -1) <> ' '),
  information text check (substr(information, -1) <> ' '),
  monitoring text check (substr(monitoring, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  submitted_on text check (submitted_on like '____-__-__'),
  returned_words text check (substr(returned_words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id),
  foreign key (province_id) references unit (id),
  foreign key (report_id) references control_report (id),
  constraint control_assessment_year unique (unit_id, fiscal_year)
) strict;

CREATE INDEX control_assessment_report on control_assessment (report_id);

CREATE TABLE IF NOT EXISTS control_row (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  assessment_id text not null check (length(assessment_id) = 26),
  process text not null check (substr(process, -1) <> ' '),
  risk text not null check (substr(risk, -1) <> ' '),
  control text check (substr(control, -1) <> ' '),
  evaluation text check (substr(evaluation, -1) <> ' '),
  remaining text check (substr(remaining, -1) <> ' '),
  improvement text check (substr(improvement, -1) <> ' '),
  owner text check (length(owner) <= 255 and substr(owner, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  finding_id text check (length(finding_id) = 26),
  earlier_id text check (length(earlier_id) = 26),
  earlier_improvement text check (substr(earlier_improvement, -1) <> ' '),
  progress text check (length(progress) <= 60 and substr(progress, -1) <> ' '),
  progress_words text check (substr(progress_words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (assessment_id) references control_assessment (id)
) strict;

CREATE INDEX control_row_assessment on control_row (assessment_id);

CREATE TABLE IF NOT EXISTS control_review (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  report_id text not null check (length(report_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  opinion text not null check (length(opinion) <= 60 and substr(opinion, -1) <> ' '),
  risks_seen text check (substr(risks_seen, -1) <> ' '),
  observations text check (substr(observations, -1) <> ' '),
  signed_on text check (signed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id),
  foreign key (report_id) references control_report (id),
  constraint control_review_report unique (report_id)
) strict;

CREATE TABLE IF NOT EXISTS risk_plan (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  signed_on text check (signed_on like '____-__-__'),
  content text,
  reported_on text check (reported_on like '____-__-__'),
  figures text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, signature_id text check (length(signature_id) = 26),
  foreign key (unit_id) references unit (id),
  constraint risk_plan_year unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS planned_risk (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  plan_id text not null check (length(plan_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  process text not null check (substr(process, -1) <> ' '),
  risk text not null check (substr(risk, -1) <> ' '),
  likelihood integer not null check (typeof(likelihood) in ('integer', 'null')),
  impact integer not null check (typeof(impact) in ('integer', 'null')),
  response text not null check (length(response) <= 60 and substr(response, -1) <> ' '),
  measure text not null check (substr(measure, -1) <> ' '),
  owner text not null check (length(owner) <= 255 and substr(owner, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  progress text check (length(progress) <= 60 and substr(progress, -1) <> ' '),
  progress_words text check (substr(progress_words, -1) <> ' '),
  likelihood_after integer check (typeof(likelihood_after) in ('integer', 'null')),
  impact_after integer check (typeof(impact_after) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (plan_id) references risk_plan (id)
) strict;

CREATE INDEX planned_risk_plan on planned_risk (plan_id);

CREATE TABLE IF NOT EXISTS processing_activity (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  code text check (length(code) <= 60 and substr(code, -1) <> ' '),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  whom text check (substr(whom, -1) <> ' '),
  held text check (substr(held, -1) <> ' '),
  purpose text not null check (substr(purpose, -1) <> ' '),
  basis text not null check (length(basis) <= 60 and substr(basis, -1) <> ' '),
  law text check (substr(law, -1) <> ' '),
  recipients text not null check (substr(recipients, -1) <> ' '),
  keeping text not null check (substr(keeping, -1) <> ' '),
  safeguards text check (substr(safeguards, -1) <> ' '),
  ended integer not null check (ended in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint processing_activity_code unique (unit_id, code)
) strict;

CREATE TABLE IF NOT EXISTS data_request (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  channel text not null check (length(channel) <= 60 and substr(channel, -1) <> ' '),
  official_id text check (length(official_id) = 26),
  applicant text not null check (length(applicant) <= 255 and substr(applicant, -1) <> ' '),
  contact text check (substr(contact, -1) <> ' '),
  words text check (substr(words, -1) <> ' '),
  identified_by text check (length(identified_by) <= 255 and substr(identified_by, -1) <> ' '),
  received_on text not null check (received_on like '____-__-__'),
  due_on text not null check (due_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  answered_on text check (answered_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  copied_on text check (copied_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX data_request_official on data_request (official_id);

CREATE INDEX data_request_state on data_request (state);

CREATE TABLE IF NOT EXISTS data_breach (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  known_at text not null,
  due_at text not null,
  kinds text not null,
  risk text not null check (length(risk) <= 60 and substr(risk, -1) <> ' '),
  risk_reason text check (substr(risk_reason, -1) <> ' '),
  nature text check (substr(nature, -1) <> ' '),
  persons integer check (typeof(persons) in ('integer', 'null')),
  contact text check (substr(contact, -1) <> ' '),
  effects text check (substr(effects, -1) <> ' '),
  measures text check (substr(measures, -1) <> ' '),
  notified_at text,
  last_sent_on text check (last_sent_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  late_reason text check (substr(late_reason, -1) <> ' '),
  parts_missing text,
  told_on text check (told_on like '____-__-__'),
  told_how text check (length(told_how) <= 255 and substr(told_how, -1) <> ' '),
  remedy text check (substr(remedy, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, destroyed_on text check (destroyed_on like '____-__-__'), completed_on text check (completed_on like '____-__-__'), is_notice_complete integer check (is_notice_complete in (0, 1)),
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS retention_period (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  years integer not null check (typeof(years) in ('integer', 'null')),
  reason text not null check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint retention_period_of_kind unique (unit_id, kind)
) strict;

CREATE TABLE IF NOT EXISTS disposal (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  year integer not null check (typeof(year) in ('integer', 'null')),
  number integer not null check (typeof(number) in ('integer', 'null')),
  years integer not null check (typeof(years) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  archives text check (substr(archives, -1) <> ' '),
  destroyed_on text check (destroyed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS disposal_line (
  id text not null primary key check (length(id) = 26),
  disposal_id text not null check (length(disposal_id) = 26),
  record_id text not null check (length(record_id) = 26),
  reference text not null check (substr(reference, -1) <> ' '),
  ended_on text not null check (ended_on like '____-__-__'),
  fate text not null check (length(fate) <= 60 and substr(fate, -1) <> ' '),
  settled_on text check (settled_on like '____-__-__'),
  foreign key (disposal_id) references disposal (id)
) strict;

CREATE INDEX disposal_line_of_list on disposal_line (disposal_id);

CREATE TABLE IF NOT EXISTS legal_hold (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  scope text not null check (length(scope) <= 60 and substr(scope, -1) <> ' '),
  kind text check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  record_id text check (length(record_id) = 26),
  reference text check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  person text check (length(person) <= 255 and substr(person, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  placed_by text check (length(placed_by) = 26),
  released_on text check (released_on like '____-__-__'),
  release_reason text check (substr(release_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS traffic_log (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  began_on text not null check (began_on like '____-__-__'),
  whole_from text not null check (whole_from like '____-__-__'),
  oldest_on text check (oldest_on like '____-__-__'),
  foreign key (unit_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS traffic_line (
  id text not null primary key check (length(id) = 26),
  at text not null,
  account_id text check (length(account_id) = 26),
  actor text check (length(actor) <= 255 and substr(actor, -1) <> ' '),
  address text not null check (length(address) <= 60 and substr(address, -1) <> ' '),
  method text not null check (length(method) <= 60 and substr(method, -1) <> ' '),
  page text not null check (length(page) <= 255 and substr(page, -1) <> ' '),
  status integer not null check (typeof(status) in ('integer', 'null'))
) strict, without rowid;

CREATE INDEX traffic_line_at on traffic_line (at, id);

CREATE TRIGGER issued_paper_told_delete before delete on issued_paper for each row when not exists (select 1 from event
    where subject = 'IssuedPaper' and subject_id = old.id and type = 'trail.paper.disposed') begin select raise(abort, 'issued_paper is append-only'); end;

CREATE TABLE IF NOT EXISTS mail (
  id text not null primary key check (length(id) = 26),
  account_id text check (length(account_id) = 26),
  address text check (substr(address, -1) <> ' '),
  sent_to text check (substr(sent_to, -1) <> ' '),
  once text check (length(once) = 64),
  about_subject text check (length(about_subject) <= 60 and substr(about_subject, -1) <> ' '),
  about_id text check (length(about_id) = 26),
  secret integer not null check (secret in (0, 1)),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  why text check (length(why) <= 60 and substr(why, -1) <> ' '),
  answer text check (length(answer) <= 60 and substr(answer, -1) <> ' '),
  attempts integer not null check (typeof(attempts) in ('integer', 'null')),
  queued_at text not null,
  due_at text not null,
  give_up_at text not null,
  useful_until text,
  held_by text check (length(held_by) = 26),
  ended_at text,
  constraint mail_once unique (once)
) strict;

CREATE INDEX mail_due on mail (state, due_at);

CREATE INDEX mail_about on mail (about_id);

CREATE INDEX mail_of_account on mail (account_id, id);

CREATE TABLE IF NOT EXISTS mail_piece (
  mail_id text not null check (length(mail_id) = 26),
  place integer not null check (typeof(place) in ('integer', 'null')),
  bytes blob not null,
  primary key (mail_id, place)
) strict;

CREATE TABLE IF NOT EXISTS mail_address (
  account_id text not null primary key check (length(account_id) = 26),
  address text not null check (length(address) <= 255 and substr(address, -1) <> ' '),
  confirmed_at text not null,
  foreign key (account_id) references account (id)
) strict;

CREATE INDEX mail_address_address on mail_address (address);

CREATE TABLE IF NOT EXISTS mail_confirmation (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  address text not null check (length(address) <= 255 and substr(address, -1) <> ' '),
  token_hash text check (length(token_hash) = 64),
  asked_at text not null,
  foreign key (account_id) references account (id)
) strict;

CREATE INDEX mail_confirmation_of_account on mail_confirmation (account_id, id);

CREATE TABLE IF NOT EXISTS notice_choice (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  meeting text not null check (length(meeting) <= 60 and substr(meeting, -1) <> ' '),
  decide text not null check (length(decide) <= 60 and substr(decide, -1) <> ' '),
  returned text not null check (length(returned) <= 60 and substr(returned, -1) <> ' '),
  asked text not null check (length(asked) <= 60 and substr(asked, -1) <> ' '),
  deadline text not null check (length(deadline) <= 60 and substr(deadline, -1) <> ' '),
  other text not null check (length(other) <= 60 and substr(other, -1) <> ' '),
  version integer not null,
  foreign key (account_id) references account (id),
  constraint notice_choice_of_account unique (account_id)
) strict;

CREATE TABLE IF NOT EXISTS notice_told (
  account_id text not null primary key check (length(account_id) = 26),
  known text,
  digest_on text check (digest_on like '____-__-__'),
  foreign key (account_id) references account (id)
) strict;

CREATE TABLE IF NOT EXISTS notice_change (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26)
) strict;

CREATE TABLE IF NOT EXISTS calendar_feed (
  account_id text not null primary key check (length(account_id) = 26),
  token_hash text check (length(token_hash) = 64),
  made_at text not null,
  used_at text,
  digest text check (length(digest) = 64),
  revision integer not null check (typeof(revision) in ('integer', 'null')),
  version integer not null,
  foreign key (account_id) references account (id),
  constraint calendar_feed_by_token unique (token_hash)
) strict;

CREATE TABLE IF NOT EXISTS dispatch (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  href text not null check (length(href) <= 255 and substr(href, -1) <> ' '),
  paper text not null check (length(paper) <= 60 and substr(paper, -1) <> ' '),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  recipient text not null check (substr(recipient, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  sender_id text not null check (length(sender_id) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (account_id) references account (id),
  foreign key (sender_id) references account (id)
) strict;

CREATE INDEX dispatch_by_record on dispatch (subject_id);

CREATE INDEX dispatch_by_state on dispatch (state, sender_id);

CREATE TABLE IF NOT EXISTS monday_wish (
  account_id text not null primary key check (length(account_id) = 26),
  foreign key (account_id) references account (id)
) strict;

CREATE TABLE IF NOT EXISTS search_entry (
  id text not null primary key check (length(id) = 26),
  part integer not null check (typeof(part) in ('integer', 'null')),
  shelf integer not null check (typeof(shelf) in ('integer', 'null')),
  on_day text not null check (on_day like '____-__-__'),
  search_text text not null check (substr(search_text, -1) <> ' ')
) strict;

CREATE INDEX search_entry_by_shelf on search_entry (part, shelf);

CREATE TABLE IF NOT EXISTS search_trigram (
  trigram integer not null check (typeof(trigram) in ('integer', 'null')),
  id text not null check (length(id) = 26),
  shelves blob not null,
  primary key (trigram, id)
) strict, without rowid;

CREATE INDEX search_trigram_by_id on search_trigram (id);

CREATE TABLE IF NOT EXISTS sign_on_link (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  issuer_hash text not null check (length(issuer_hash) = 64),
  subject_hash text check (length(subject_hash) = 64),
  found_by text not null check (length(found_by) <= 60 and substr(found_by, -1) <> ' '),
  proven integer not null check (proven in (0, 1)),
  linked_at text not null,
  foreign key (account_id) references account (id),
  constraint sign_on_link_account unique (account_id, issuer_hash),
  constraint sign_on_link_subject unique (subject_hash)
) strict;

CREATE TABLE IF NOT EXISTS account_factor (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  name text check (length(name) <= 255 and substr(name, -1) <> ' '),
  secret_sealed text check (substr(secret_sealed, -1) <> ' '),
  last_step integer check (typeof(last_step) in ('integer', 'null')),
  lookup_hash text check (length(lookup_hash) = 64),
  credential text check (substr(credential, -1) <> ' '),
  created_at text not null,
  used_at text,
  foreign key (account_id) references account (id),
  constraint account_factor_lookup unique (lookup_hash)
) strict;

CREATE INDEX account_factor_account on account_factor (account_id);

CREATE TABLE IF NOT EXISTS account_factor_reset (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  reason text not null check (substr(reason, -1) <> ' '),
  created_by text check (length(created_by) = 26),
  created_at text not null,
  expires_at text not null,
  awaits_second integer not null check (awaits_second in (0, 1)),
  confirm_role text check (length(confirm_role) <= 60 and substr(confirm_role, -1) <> ' '),
  waived text check (length(waived) <= 60 and substr(waived, -1) <> ' '),
  confirmed_by text check (length(confirmed_by) = 26),
  confirmed_at text,
  used_at text,
  ended_at text,
  seen_at text,
  version integer not null,
  foreign key (account_id) references account (id),
  foreign key (created_by) references account (id),
  foreign key (confirmed_by) references account (id)
) strict;

CREATE INDEX account_factor_reset_account on account_factor_reset (account_id);

CREATE TABLE IF NOT EXISTS api_token (
  id text not null primary key check (length(id) = 26),
  token_hash text not null check (length(token_hash) = 64),
  account_id text not null check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  areas text not null,
  access text not null check (length(access) <= 60 and substr(access, -1) <> ' '),
  last_day text not null check (last_day like '____-__-__'),
  last_used_at text,
  known_at text,
  ended_at text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (account_id) references account (id),
  constraint api_token_by_hash unique (token_hash)
) strict;

CREATE INDEX api_token_of_account on api_token (account_id);

CREATE TRIGGER sign_off_told_delete before delete on sign_off for each row when not exists (select 1 from event
    where subject = 'Engagement' and subject_id = old.engagement_id and type = 'trail.record.destroyed') begin select raise(abort, 'sign_off is append-only'); end;

CREATE TRIGGER follow_up_told_delete before delete on follow_up for each row when not exists (select 1 from event
    where subject = 'Engagement' and subject_id = (select engagement_id from finding where id = old.finding_id) and type = 'trail.record.destroyed') begin select raise(abort, 'follow_up is append-only'); end;

CREATE TABLE IF NOT EXISTS deleted_record (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer check (typeof(fiscal_year) in ('integer', 'null')),
  destroyed_on text not null check (destroyed_on like '____-__-__'),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX deleted_record_of_year on deleted_record (subject, fiscal_year);

CREATE TABLE IF NOT EXISTS matter_bar (
  id text not null primary key check (length(id) = 26),
  matter_id text not null check (length(matter_id) = 26),
  post text check (length(post) <= 60 and substr(post, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  account_id text check (length(account_id) = 26),
  official_id text check (length(official_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  why text not null check (length(why) <= 60 and substr(why, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (matter_id) references matter (id)
) strict;

CREATE INDEX matter_bar_by_matter on matter_bar (matter_id, id);

CREATE TRIGGER rule_result_past_no_update before update on rule_result_past for each row begin select raise(abort, 'rule_result_past is append-only'); end;

CREATE INDEX rule_result_past_ended on rule_result_past (ended_on, as_of, since, outcome, became, subject_id, subject, rule_id, missed);

CREATE INDEX official_on_probation on official (on_probation_since, probation_evaluations, probation_extended, probation_extended_again, unit_id, personnel_type, status, id);

CREATE TABLE IF NOT EXISTS centre_report (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  period text not null check (length(period) <= 60 and substr(period, -1) <> ' '),
  counts text not null,
  sent_on text not null check (sent_on like '____-__-__'),
  memo_number text not null check (length(memo_number) <= 60 and substr(memo_number, -1) <> ' '),
  letter_number text not null check (length(letter_number) <= 60 and substr(letter_number, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, first_sent_on text check (first_sent_on like '____-__-__'), opening_difference text check (substr(opening_difference, -1) <> ' '),
  foreign key (unit_id) references unit (id),
  constraint centre_report_of_period unique (unit_id, period)
) strict;

CREATE INDEX petitioner_by_other_phone on petitioner (other_phone_index);

CREATE INDEX role_grant_unconfirmed on role_grant (awaits_second, confirmed_at);

CREATE INDEX role_grant_by_revocation on role_grant (revoked_at);

CREATE TABLE IF NOT EXISTS gift (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  account_id text check (length(account_id) = 26),
  official_id text check (length(official_id) = 26),
  reporter text not null check (length(reporter) <= 255 and substr(reporter, -1) <> ' '),
  post text check (substr(post, -1) <> ' '),
  agency text check (length(agency) <= 255 and substr(agency, -1) <> ' '),
  of_governor integer not null check (of_governor in (0, 1)),
  reported_on text not null check (reported_on like '____-__-__'),
  received_on text not null check (received_on like '____-__-__'),
  giver text not null check (length(giver) <= 255 and substr(giver, -1) <> ' '),
  giver_is text not null check (length(giver_is) <= 60 and substr(giver_is, -1) <> ' '),
  giver_address text check (length(giver_address) <= 255 and substr(giver_address, -1) <> ' '),
  agency_id text check (length(agency_id) = 26),
  items text not null,
  amount integer not null check (typeof(amount) in ('integer', 'null')),
  occasion text not null check (substr(occasion, -1) <> ' '),
  receiver text check (length(receiver) <= 255 and substr(receiver, -1) <> ' '),
  relation text check (length(relation) <= 255 and substr(relation, -1) <> ' '),
  known_on text check (known_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  sent_up_on text check (sent_up_on like '____-__-__'),
  sent_up_to text check (length(sent_up_to) <= 255 and substr(sent_up_to, -1) <> ' '),
  sent_up_letter text check (length(sent_up_letter) <= 255 and substr(sent_up_letter, -1) <> ' '),
  ruling text check (length(ruling) <= 60 and substr(ruling, -1) <> ' '),
  ruling_words text check (substr(ruling_words, -1) <> ' '),
  decided_on text check (decided_on like '____-__-__'),
  decided_by_name text check (length(decided_by_name) <= 255 and substr(decided_by_name, -1) <> ' '),
  outcome text check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  settled_on text check (settled_on like '____-__-__'),
  settled_words text check (substr(settled_words, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, items_missing text check (substr(items_missing, -1) <> ' '), completed_on text check (completed_on like '____-__-__'),
  foreign key (unit_id) references unit (id),
  foreign key (account_id) references account (id),
  foreign key (official_id) references official (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX gift_state on gift (state);

CREATE INDEX gift_account on gift (account_id);

CREATE INDEX gift_received on gift (unit_id, received_on);

CREATE TABLE IF NOT EXISTS hit_explanation (
  id text not null primary key check (length(id) = 26),
  ledger_id text not null check (length(ledger_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  revision integer not null check (typeof(revision) in ('integer', 'null')),
  revoked_in integer check (typeof(revoked_in) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  hit_lines text not null,
  foreign key (ledger_id) references ledger (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX hit_explanation_by_ledger on hit_explanation (ledger_id, kind);

CREATE INDEX resolution_task_by_owner on resolution_task (owner_unit_id, done_on);

CREATE INDEX resolution_task_by_official on resolution_task (owner_official_id);

CREATE INDEX oversight_letter_by_owner on oversight_letter (owner_unit_id, answered_on);

CREATE TABLE IF NOT EXISTS item_question (
  id text not null primary key check (length(id) = 26),
  item_id text not null check (length(item_id) = 26),
  member_name text not null check (length(member_name) <= 255 and substr(member_name, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  asked_on text not null check (asked_on like '____-__-__'),
  text text not null check (substr(text, -1) <> ' '),
  answer text check (substr(answer, -1) <> ' '),
  answered_on text check (answered_on like '____-__-__'),
  answered_by_name text check (length(answered_by_name) <= 255 and substr(answered_by_name, -1) <> ' '),
  seen_at text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX item_question_by_item on item_question (item_id);

CREATE INDEX item_question_by_account on item_question (account_id);

CREATE TABLE IF NOT EXISTS visit_remark (
  id text not null primary key check (length(id) = 26),
  visit_id text not null check (length(visit_id) = 26),
  project_id text not null check (length(project_id) = 26),
  member_name text not null check (length(member_name) <= 255 and substr(member_name, -1) <> ' '),
  account_id text check (length(account_id) = 26),
  text text check (substr(text, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (visit_id) references oversight_visit (id),
  foreign key (project_id) references oversight_project (id)
) strict;

CREATE INDEX visit_remark_by_project on visit_remark (project_id);

CREATE INDEX agenda_offer_by_account on agenda_offer (account_id);

CREATE TABLE IF NOT EXISTS file_rendition (
  file_id text not null primary key check (length(file_id) = 26),
  outcome text not null check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  pages integer not null check (typeof(pages) in ('integer', 'null')),
  chunks integer not null check (typeof(chunks) in ('integer', 'null')),
  text text check (substr(text, -1) <> ' '),
  search_text text check (substr(search_text, -1) <> ' '), retry_at text, failures integer check (typeof(failures) in ('integer', 'null')), size integer check (typeof(size) in ('integer', 'null')),
  foreign key (file_id) references file (id)
) strict;

CREATE TABLE IF NOT EXISTS agenda_change_seen (
  change_id text not null check (length(change_id) = 26),
  account_id text not null check (length(account_id) = 26),
  primary key (account_id, change_id),
  foreign key (account_id) references account (id)
) strict;

CREATE TABLE IF NOT EXISTS official_leave_total (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  half_year_from text not null check (half_year_from like '____-__-__'),
  leave_halves integer check (typeof(leave_halves) in ('integer', 'null')),
  leave_times integer check (typeof(leave_times) in ('integer', 'null')),
  late_times integer check (typeof(late_times) in ('integer', 'null')),
  unexcused_halves integer check (typeof(unexcused_halves) in ('integer', 'null')),
  days_away integer check (typeof(days_away) in ('integer', 'null')),
  vacation_left_halves integer check (typeof(vacation_left_halves) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, forms_included text, vacation_halves integer check (typeof(vacation_halves) in ('integer', 'null')),
  foreign key (official_id) references official (id),
  constraint official_leave_total_once unique (official_id, half_year_from)
) strict;

CREATE TABLE IF NOT EXISTS leave_statement (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  half_year_from text not null check (half_year_from like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, maker_ids text,
  foreign key (unit_id) references unit (id),
  constraint leave_statement_once unique (half_year_from, unit_id)
) strict;

CREATE TABLE IF NOT EXISTS former_file (
  id text not null primary key check (length(id) = 26),
  official_id text check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  name text not null check (substr(name, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX former_file_by_official on former_file (official_id);

CREATE TABLE IF NOT EXISTS saved_list (
  id text not null primary key check (length(id) = 26),
  account_id text not null check (length(account_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  query text not null check (substr(query, -1) <> ' '),
  recorded_at text not null, path text not null default '' check (length(path) <= 255 and substr(path, -1) <> ' '), shared_with text check (length(shared_with) <= 60 and substr(shared_with, -1) <> ' '),
  foreign key (account_id) references account (id),
  constraint saved_list_by_name unique (account_id, name)
) strict;

CREATE TABLE IF NOT EXISTS salary_table (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  valid_from text not null check (valid_from like '____-__-__'),
  source text not null check (substr(source, -1) <> ' '),
  levels text not null,
  group_maxima text not null,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint salary_table_day unique (unit_id, valid_from)
) strict;

CREATE TABLE IF NOT EXISTS salary_round (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  staff_kind text not null check (length(staff_kind) <= 60 and substr(staff_kind, -1) <> ' '),
  effective_on text not null check (effective_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  grades text not null,
  limits_written_on text check (limits_written_on like '____-__-__'),
  leave_times_limit integer check (typeof(leave_times_limit) in ('integer', 'null')),
  late_times_limit integer check (typeof(late_times_limit) in ('integer', 'null')),
  posts_declared integer not null check (posts_declared in (0, 1)),
  conduct_declared integer not null check (conduct_declared in (0, 1)),
  committee_id text check (length(committee_id) = 26),
  screened_on text check (screened_on like '____-__-__'),
  screening text check (substr(screening, -1) <> ' '),
  screened_figures text check (length(screened_figures) = 64),
  ordered_on text check (ordered_on like '____-__-__'),
  published_on text check (published_on like '____-__-__'),
  sent_to_payer_on text check (sent_to_payer_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, sent_orders text,
  foreign key (unit_id) references unit (id),
  foreign key (committee_id) references committee (id),
  constraint salary_round_once unique (unit_id, staff_kind, effective_on)
) strict;

CREATE TABLE IF NOT EXISTS salary_pool (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  reserve_percent integer not null check (typeof(reserve_percent) in ('integer', 'null')),
  rates text not null,
  version integer not null,
  foreign key (round_id) references salary_round (id),
  constraint salary_pool_name unique (round_id, name)
) strict;

CREATE TABLE IF NOT EXISTS salary_line (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  pool_id text not null check (length(pool_id) = 26),
  official_id text not null check (length(official_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  recorded text not null,
  answers text not null,
  verdict text not null check (length(verdict) <= 60 and substr(verdict, -1) <> ' '),
  reasons text not null,
  payroll integer not null check (typeof(payroll) in ('integer', 'null')),
  salary integer check (typeof(salary) in ('integer', 'null')),
  position_type text not null check (length(position_type) <= 60 and substr(position_type, -1) <> ' '),
  grade text check (length(grade) <= 60 and substr(grade, -1) <> ' '),
  base integer check (typeof(base) in ('integer', 'null')),
  ceiling integer check (typeof(ceiling) in ('integer', 'null')),
  retires integer not null check (retires in (0, 1)),
  own_percent integer check (typeof(own_percent) in ('integer', 'null')),
  remark text check (substr(remark, -1) <> ' '),
  percent integer check (typeof(percent) in ('integer', 'null')),
  calculated integer check (typeof(calculated) in ('integer', 'null')),
  raised integer check (typeof(raised) in ('integer', 'null')),
  special_pay integer check (typeof(special_pay) in ('integer', 'null')),
  order_id text check (length(order_id) = 26),
  letter_sent_on text check (letter_sent_on like '____-__-__'),
  version integer not null, to_amend integer check (to_amend in (0, 1)),
  foreign key (round_id) references salary_round (id),
  foreign key (pool_id) references salary_pool (id),
  foreign key (official_id) references official (id),
  foreign key (unit_id) references unit (id),
  foreign key (order_id) references personnel_order (id),
  constraint salary_line_once unique (round_id, official_id, edition)
) strict;

CREATE INDEX salary_line_pool on salary_line (pool_id);

CREATE INDEX salary_line_official on salary_line (official_id);

CREATE INDEX salary_line_order on salary_line (order_id);

CREATE TABLE IF NOT EXISTS rule_forecast (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  missed integer check (missed in (0, 1)),
  breached_on text not null check (breached_on like '____-__-__'), occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '),
  constraint rule_forecast_by_record unique (subject, subject_id, rule_id)
) strict;

CREATE TABLE IF NOT EXISTS check_cursor (
  subject text not null primary key check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  fingerprint text not null check (length(fingerprint) <= 60 and substr(fingerprint, -1) <> ' '),
  last_id text not null check (length(last_id) = 26)
) strict;

CREATE TABLE IF NOT EXISTS rule_change (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  keeper text not null check (length(keeper) <= 60 and substr(keeper, -1) <> ' '),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  content text not null,
  summary text not null,
  typed text not null,
  shipped_fingerprint text check (length(shipped_fingerprint) <= 60 and substr(shipped_fingerprint, -1) <> ' '),
  reason text not null check (substr(reason, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  impact_job_id text check (length(impact_job_id) = 26),
  impact_on text check (impact_on like '____-__-__'),
  impact_count integer check (typeof(impact_count) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, removes text,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX rule_change_by_state on rule_change (state, id);

CREATE TABLE IF NOT EXISTS rule_impact (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  change_id text not null check (length(change_id) = 26),
  outcome_before text not null check (length(outcome_before) <= 60 and substr(outcome_before, -1) <> ' '),
  outcome_after text not null check (length(outcome_after) <= 60 and substr(outcome_after, -1) <> ' '),
  due_before text check (due_before like '____-__-__'),
  due_after text check (due_after like '____-__-__'),
  foreign key (change_id) references rule_change (id),
  constraint rule_impact_by_change unique (change_id, subject, subject_id)
) strict;

CREATE TABLE IF NOT EXISTS result_exception (
  id text not null primary key check (length(id) = 26),
  follow_up_id text not null check (length(follow_up_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  rule_title text not null check (substr(rule_title, -1) <> ' '),
  record_label text not null check (length(record_label) <= 255 and substr(record_label, -1) <> ' '),
  justification text not null check (substr(justification, -1) <> ' '),
  evidence text not null check (substr(evidence, -1) <> ' '),
  until_on text not null check (until_on like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  approved_on text check (approved_on like '____-__-__'),
  approver text check (length(approver) <= 255 and substr(approver, -1) <> ' '),
  revoked_on text check (revoked_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  foreign key (follow_up_id) references result_follow_up (id)
) strict;

CREATE INDEX result_exception_by_follow_up on result_exception (follow_up_id);

CREATE TABLE IF NOT EXISTS result_finding (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  finding_id text not null check (length(finding_id) = 26), occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '),
  foreign key (finding_id) references finding (id)
) strict;

CREATE INDEX result_finding_by_record on result_finding (subject_id);

CREATE INDEX result_finding_by_finding on result_finding (finding_id);

CREATE TABLE IF NOT EXISTS audit_referral (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  particulars text not null check (substr(particulars, -1) <> ' '),
  arises_on text not null check (arises_on like '____-__-__'),
  settled_on text check (settled_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX audit_referral_engagement on audit_referral (engagement_id);

CREATE TABLE IF NOT EXISTS centre_paper_report (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  period text not null check (length(period) <= 60 and substr(period, -1) <> ' '),
  sent_on text not null check (sent_on like '____-__-__'),
  letter_number text not null check (length(letter_number) <= 255 and substr(letter_number, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, closing_balance integer check (typeof(closing_balance) in ('integer', 'null')),
  foreign key (unit_id) references unit (id),
  constraint centre_paper_report_once unique (unit_id, period)
) strict;

CREATE TABLE IF NOT EXISTS trail_seal (
  number integer not null primary key check (typeof(number) in ('integer', 'null')),
  events integer not null check (typeof(events) in ('integer', 'null')),
  sealed_at text not null,
  since text not null,
  root text not null check (length(root) = 64),
  previous text not null check (length(previous) = 64),
  public_key text not null check (length(public_key) <= 255 and substr(public_key, -1) <> ' '),
  signature text not null check (length(signature) <= 255 and substr(signature, -1) <> ' '),
  last_event_id text not null check (length(last_event_id) <= 255 and substr(last_event_id, -1) <> ' '),
  late_ids text,
  leaves blob not null,
  mac text check (length(mac) = 64)
) strict;

CREATE INDEX trail_seal_last_event on trail_seal (last_event_id, number);

CREATE TRIGGER trail_seal_no_update before update on trail_seal for each row begin select raise(abort, 'trail_seal is append-only'); end;

CREATE TRIGGER trail_seal_no_delete before delete on trail_seal for each row begin select raise(abort, 'trail_seal is append-only'); end;

CREATE TRIGGER trail_seal_no_replace before insert on trail_seal
     when exists (select 1 from trail_seal where number = new.number) begin select raise(abort, 'trail_seal is append-only'); end;

CREATE TABLE IF NOT EXISTS seal_recipient (
  id text not null primary key check (length(id) = 26),
  name text not null check (length(name) <= 255 and substr(name, -1) <> ' '),
  address text not null check (length(address) <= 255 and substr(address, -1) <> ' '),
  named_in text check (length(named_in) <= 255 and substr(named_in, -1) <> ' '),
  named_on text not null check (named_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  constraint seal_recipient_address unique (address)
) strict;

CREATE TABLE IF NOT EXISTS mail_lease (
  name text not null check (length(name) <= 60 and substr(name, -1) <> ' '),
  held_by text not null check (length(held_by) = 26),
  ends_at text not null,
  primary key (name)
) strict;

CREATE TABLE IF NOT EXISTS alert (
  id text not null primary key check (length(id) = 26),
  message text not null,
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) <= 255 and substr(subject_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  concerns text check (length(concerns) = 26),
  caused_by text check (length(caused_by) = 26),
  caused_by_name text not null check (length(caused_by_name) <= 255 and substr(caused_by_name, -1) <> ' '),
  raised_on text not null check (raised_on like '____-__-__'),
  raised_at text not null,
  acknowledged_on text check (acknowledged_on like '____-__-__'),
  acknowledged_by_name text check (length(acknowledged_by_name) <= 255 and substr(acknowledged_by_name, -1) <> ' ')
) strict;

CREATE INDEX alert_open on alert (acknowledged_on);

CREATE TABLE IF NOT EXISTS paper_comparison (
  id text not null primary key check (length(id) = 26),
  act text not null check (length(act) <= 255 and substr(act, -1) <> ' '),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text check (length(unit_id) = 26),
  href text not null check (length(href) <= 255 and substr(href, -1) <> ' '),
  secret integer not null check (secret in (0, 1)),
  digest text not null check (length(digest) = 64),
  signer text check (length(signer) <= 255 and substr(signer, -1) <> ' '),
  done_on text not null check (done_on like '____-__-__'),
  excluded text not null,
  recorded_by text not null check (length(recorded_by) = 26),
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  recorded_on text not null check (recorded_on like '____-__-__'),
  recorded_at text not null,
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  closed_on text check (closed_on like '____-__-__'),
  closed_by_name text check (length(closed_by_name) <= 255 and substr(closed_by_name, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' ')
) strict;

CREATE INDEX paper_comparison_state on paper_comparison (state);

CREATE INDEX paper_comparison_of on paper_comparison (subject_id);

CREATE TABLE IF NOT EXISTS removed_breach (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  missed integer check (missed in (0, 1)),
  cause text not null check (length(cause) <= 60 and substr(cause, -1) <> ' '),
  removed_on text not null check (removed_on like '____-__-__'),
  changed_by text check (length(changed_by) = 26),
  awaits_alert integer not null check (awaits_alert in (0, 1))
, occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' ')) strict;

CREATE INDEX removed_breach_by_record on removed_breach (subject_id);

CREATE INDEX decision_to_amend on decision (to_amend_since);

CREATE TABLE IF NOT EXISTS indicator_result (
  id text not null primary key check (length(id) = 26),
  indicator_id text not null check (length(indicator_id) = 26),
  agreement_id text not null check (length(agreement_id) = 26),
  period integer not null check (typeof(period) in ('integer', 'null')),
  value integer check (typeof(value) in ('integer', 'null')),
  score integer check (typeof(score) in ('integer', 'null')),
  note text check (substr(note, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, numerator integer check (typeof(numerator) in ('integer', 'null')), denominator integer check (typeof(denominator) in ('integer', 'null')), roll_up text check (length(roll_up) <= 60 and substr(roll_up, -1) <> ' '), assessed_value integer check (typeof(assessed_value) in ('integer', 'null')), assessed_score integer check (typeof(assessed_score) in ('integer', 'null')), assessment_reason text check (substr(assessment_reason, -1) <> ' '),
  foreign key (indicator_id) references indicator (id),
  foreign key (agreement_id) references agreement (id),
  constraint indicator_result_of unique (indicator_id, period)
) strict;

CREATE INDEX indicator_result_by_agreement on indicator_result (agreement_id, period);

CREATE TABLE IF NOT EXISTS trusted_time (
  name text not null primary key check (length(name) <= 60 and substr(name, -1) <> ' '),
  at text not null
) strict;

CREATE INDEX official_elsewhere on official (is_elsewhere, id);

CREATE INDEX official_status_elsewhere on official_status (is_elsewhere, official_id);

CREATE TABLE IF NOT EXISTS succession (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 255 and substr(kind, -1) <> ' '),
  item_key text not null check (length(item_key) <= 60 and substr(item_key, -1) <> ' '),
  secret integer not null check (secret in (0, 1)),
  label text check (substr(label, -1) <> ' '),
  readers text not null,
  successor_id text check (length(successor_id) = 26),
  successor_name text check (substr(successor_name, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  departs_on text check (departs_on like '____-__-__'),
  order_number text check (length(order_number) <= 60 and substr(order_number, -1) <> ' '),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  problem text,
  recorded_by text not null check (length(recorded_by) = 26),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (recorded_by) references account (id)
) strict;

CREATE INDEX succession_of_official on succession (official_id);

CREATE TABLE IF NOT EXISTS handover_notice (
  official_id text not null primary key check (length(official_id) = 26),
  departs_on text check (departs_on like '____-__-__'),
  item_keys text not null,
  steps text not null check (substr(steps, -1) <> ' '),
  is_open integer not null check (is_open in (0, 1))
) strict;

CREATE INDEX handover_notice_open on handover_notice (is_open);

CREATE INDEX role_grant_by_last_day on role_grant (to_day);

CREATE INDEX role_grant_by_role on role_grant (role);

CREATE TABLE IF NOT EXISTS plan_drop (
  id text not null primary key check (length(id) = 26),
  edition_id text not null check (length(edition_id) = 26),
  lineage_id text not null check (length(lineage_id) = 26),
  from_year integer not null check (typeof(from_year) in ('integer', 'null')),
  what text not null check (length(what) <= 255 and substr(what, -1) <> ' '),
  agency_id text not null check (length(agency_id) = 26),
  reason text not null check (substr(reason, -1) <> ' '),
  foreign key (edition_id) references plan_edition (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE TABLE IF NOT EXISTS pack_section (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  section_id text not null check (length(section_id) <= 255 and substr(section_id, -1) <> ' '),
  labels text not null check (substr(labels, -1) <> ' '),
  fingerprint text not null check (length(fingerprint) = 64),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  foreign key (meeting_id) references meeting (id)
) strict;

CREATE INDEX pack_section_meeting on pack_section (meeting_id, edition);

CREATE TABLE IF NOT EXISTS answer_copy (
  file_id text not null primary key check (length(file_id) = 26),
  item_id text not null check (length(item_id) = 26),
  original_id text not null check (length(original_id) = 26),
  prefix text not null check (length(prefix) <= 255 and substr(prefix, -1) <> ' '),
  foreign key (item_id) references agenda_item (id)
) strict;

CREATE INDEX answer_copy_by_item on answer_copy (item_id);

CREATE TABLE IF NOT EXISTS table_change (
  id text not null check (length(id) = 26),
  serial integer not null check (typeof(serial) in ('integer', 'null')),
  by_table text not null check (substr(by_table, -1) <> ' '),
  primary key (id)
) strict;

CREATE TABLE IF NOT EXISTS document_wording (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  unit_id text not null check (length(unit_id) = 26),
  subject_id text check (length(subject_id) = 26),
  wording text check (substr(wording, -1) <> ' '),
  urgency text check (length(urgency) <= 60 and substr(urgency, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' ')
) strict;

CREATE INDEX document_wording_by_subject on document_wording (subject_id, kind);

CREATE TABLE IF NOT EXISTS rule_result (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  urgency integer not null check (typeof(urgency) in ('integer', 'null')),
  outcome text not null check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  since text not null check (since like '____-__-__'),
  version_from text check (version_from like '____-__-__'),
  fingerprint text check (length(fingerprint) <= 60 and substr(fingerprint, -1) <> ' '),
  due_on text check (due_on like '____-__-__'),
  next_on text check (next_on like '____-__-__'),
  grounds text not null,
  again_on text check (again_on like '____-__-__'),
  digest text not null check (length(digest) <= 60 and substr(digest, -1) <> ' '),
  as_of text not null check (as_of like '____-__-__'),
  judged_at text not null, missed integer check (missed in (0, 1)), counts_on text check (counts_on like '____-__-__'), record_unit_id text check (length(record_unit_id) = 26), occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '), late integer check (late in (0, 1)),
  constraint rule_result_by_record unique (subject, subject_id, rule_id, occurrence)
) strict;

CREATE INDEX rule_result_again on rule_result (again_on);

CREATE INDEX rule_result_counted on rule_result (subject, subject_id, rule_id, outcome, unit_id, label, as_of, missed);

CREATE TABLE IF NOT EXISTS rule_result_of_day (
  id text not null primary key check (length(id) = 26),
  day text not null check (day like '____-__-__'),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  label text not null check (length(label) <= 255 and substr(label, -1) <> ' '),
  outcome text not null check (length(outcome) <= 60 and substr(outcome, -1) <> ' '),
  digest text not null check (length(digest) <= 60 and substr(digest, -1) <> ' '), missed integer check (missed in (0, 1)), counts_on text check (counts_on like '____-__-__'), urgency integer check (typeof(urgency) in ('integer', 'null')), occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '), late integer check (late in (0, 1)),
  constraint rule_result_of_day_by_record unique (day, subject, subject_id, rule_id, occurrence)
) strict;

CREATE TABLE IF NOT EXISTS result_follow_up (
  id text not null primary key check (length(id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  fact text not null check (length(fact) <= 255 and substr(fact, -1) <> ' '),
  unit_id text check (length(unit_id) = 26),
  assignee_id text check (length(assignee_id) = 26),
  assignee_name text check (length(assignee_name) <= 255 and substr(assignee_name, -1) <> ' '),
  assigned_on text check (assigned_on like '____-__-__'),
  assigned_after text check (length(assigned_after) = 26),
  due_on text check (due_on like '____-__-__'),
  instruction text check (substr(instruction, -1) <> ' '),
  explanation text check (substr(explanation, -1) <> ' '),
  action_taken text check (substr(action_taken, -1) <> ' '),
  corrected_on text check (corrected_on like '____-__-__'),
  version integer not null, occurrence text not null default '' check (length(occurrence) <= 60 and substr(occurrence, -1) <> ' '), done_before_records text check (length(done_before_records) <= 60 and substr(done_before_records, -1) <> ' '), answered_due_on text check (answered_due_on like '____-__-__'),
  foreign key (assignee_id) references account (id),
  constraint result_follow_up_by_record unique (subject_id, subject, rule_id, occurrence)
) strict;

CREATE INDEX result_follow_up_by_assignee on result_follow_up (assignee_id);

CREATE TABLE IF NOT EXISTS compliance_statement (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  edition integer not null check (typeof(edition) in ('integer', 'null')),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  reason text check (substr(reason, -1) <> ' '),
  conclusion text check (substr(conclusion, -1) <> ' '),
  remarks text check (substr(remarks, -1) <> ' '),
  remedies text,
  figures text,
  document text,
  signed_on text check (signed_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint compliance_statement_by_year unique (fiscal_year, edition)
) strict;

CREATE TABLE IF NOT EXISTS statement_secret_result (
  id text not null primary key check (length(id) = 26),
  statement_id text not null check (length(statement_id) = 26),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  rule_id text not null check (length(rule_id) <= 255 and substr(rule_id, -1) <> ' '),
  tally text not null,
  foreign key (statement_id) references compliance_statement (id)
) strict;

CREATE INDEX statement_secret_by_statement on statement_secret_result (statement_id);

CREATE INDEX statement_secret_by_record on statement_secret_result (subject_id);

CREATE TABLE IF NOT EXISTS probation_evaluation (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  probation_since text not null check (probation_since like '____-__-__'),
  number integer not null check (typeof(number) in ('integer', 'null')),
  evaluated_on text not null check (evaluated_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX probation_evaluation_of_official on probation_evaluation (official_id);

CREATE TABLE IF NOT EXISTS edition_choice (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  edition text not null check (length(edition) <= 60 and substr(edition, -1) <> ' '),
  used_from text check (used_from like '____-__-__'),
  bands text check (substr(bands, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint edition_choice_of_unit unique (unit_id, edition)
) strict;

CREATE TABLE IF NOT EXISTS ethics_planned_activity (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  duty_id text not null check (length(duty_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  title text not null check (length(title) <= 255 and substr(title, -1) <> ' '),
  planned_on text not null check (planned_on like '____-__-__'),
  target text check (substr(target, -1) <> ' '),
  not_held_reason text check (substr(not_held_reason, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  foreign key (duty_id) references duty (id)
) strict;

CREATE INDEX ethics_planned_activity_duty on ethics_planned_activity (duty_id);

CREATE TABLE IF NOT EXISTS development_document (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  matter text not null check (length(matter) <= 60 and substr(matter, -1) <> ' '),
  year integer not null check (typeof(year) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint development_document_once unique (unit_id, matter, year)
) strict;

CREATE TABLE IF NOT EXISTS proceedings_draft (
  id text not null primary key check (length(id) = 26),
  meeting_id text not null check (length(meeting_id) = 26),
  account_id text not null check (length(account_id) = 26),
  values_sealed text not null check (substr(values_sealed, -1) <> ' '),
  foreign key (meeting_id) references meeting (id),
  constraint proceedings_draft_of_account unique (meeting_id, account_id)
) strict;

CREATE TABLE IF NOT EXISTS asked_indicator (
  agreement_id text not null check (length(agreement_id) = 26),
  parent_id text not null check (length(parent_id) = 26),
  weight integer not null check (typeof(weight) in ('integer', 'null')),
  primary key (agreement_id, parent_id),
  foreign key (agreement_id) references agreement (id),
  foreign key (parent_id) references indicator (id)
) strict;

CREATE INDEX asked_indicator_parent on asked_indicator (parent_id);

CREATE TABLE IF NOT EXISTS agreement_closing (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id),
  constraint agreement_closing_once unique (unit_id, fiscal_year)
) strict;

CREATE TABLE IF NOT EXISTS final_score (
  agreement_id text not null check (length(agreement_id) = 26),
  decision_id text not null check (length(decision_id) = 26),
  score integer check (typeof(score) in ('integer', 'null')),
  notice text not null,
  primary key (agreement_id, decision_id),
  foreign key (agreement_id) references agreement (id),
  foreign key (decision_id) references decision (id)
) strict;

CREATE INDEX final_score_decision on final_score (decision_id);

CREATE INDEX rule_result_totals on rule_result (unit_id, subject, rule_id, outcome, missed, as_of);

CREATE INDEX rule_result_dated on rule_result (counts_on, due_on);

CREATE INDEX appraisal_to_review_by_office on appraisal (reviewer_office, state);

CREATE INDEX appraisal_to_review_above_by_office on appraisal (upper_office, state);

CREATE INDEX appraisal_by_state on appraisal (round_id, state);

CREATE INDEX personnel_order_line_by_action on personnel_order_line (action, until_on);

CREATE INDEX official_posting_by_title on official_posting (unit_id, superseded_at, position_id, position_title, position_type, position_level, official_id);

CREATE INDEX rule_result_by_urgency on rule_result (urgency, since desc, id, subject_id, subject, rule_id, unit_id, missed, outcome, due_on);

CREATE INDEX salary_line_to_amend on salary_line (to_amend, state);

CREATE INDEX personnel_order_by_salary_round on personnel_order (salary_round_id);

CREATE TABLE IF NOT EXISTS document_draft (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  signer_id text check (length(signer_id) <= 255 and substr(signer_id, -1) <> ' '),
  chosen_id text check (length(chosen_id) = 26),
  letters text,
  wording_kind text check (length(wording_kind) <= 60 and substr(wording_kind, -1) <> ' '),
  printed_id text check (length(printed_id) = 26),
  printed_signer_id text check (length(printed_signer_id) <= 255 and substr(printed_signer_id, -1) <> ' '),
  printed_hash text check (length(printed_hash) = 64), copy_printed_at text, copy_printed_on text check (copy_printed_on like '____-__-__'), printed_content text,
  constraint document_draft_once unique (subject_id, kind)
) strict;

CREATE INDEX document_draft_by_choice on document_draft (kind, unit_id, chosen_id);

CREATE INDEX resolution_by_order_kind on resolution (order_kind);

CREATE TABLE IF NOT EXISTS official_leave (
  id text not null primary key check (length(id) = 26),
  official_id text not null check (length(official_id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  from_day text not null check (from_day like '____-__-__'),
  to_day text not null check (to_day like '____-__-__'),
  starts_at_noon integer not null check (starts_at_noon in (0, 1)),
  ends_at_noon integer not null check (ends_at_noon in (0, 1)),
  reason text check (substr(reason, -1) <> ' '),
  contact text check (length(contact) <= 255 and substr(contact, -1) <> ' '),
  stand_in text check (length(stand_in) <= 255 and substr(stand_in, -1) <> ' '),
  birth_on text check (birth_on like '____-__-__'),
  has_certificate integer check (has_certificate in (0, 1)),
  unpaid_from text check (unpaid_from like '____-__-__'),
  state text not null check (length(state) <= 60 and substr(state, -1) <> ' '),
  asked_on text not null check (asked_on like '____-__-__'),
  approver text not null check (length(approver) <= 60 and substr(approver, -1) <> ' '),
  decided_on text check (decided_on like '____-__-__'),
  decided_by_name text check (length(decided_by_name) <= 255 and substr(decided_by_name, -1) <> ' '),
  remark text check (substr(remark, -1) <> ' '),
  approved_halves integer check (typeof(approved_halves) in ('integer', 'null')),
  cancel_from text check (cancel_from like '____-__-__'),
  cancel_from_noon integer not null check (cancel_from_noon in (0, 1)),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null, signed_as text check (length(signed_as) <= 60 and substr(signed_as, -1) <> ' '), as_signed text, ceremony_on text check (ceremony_on like '____-__-__'), returned_from text check (length(returned_from) <= 60 and substr(returned_from, -1) <> ' '), spouse_posted_on text check (spouse_posted_on like '____-__-__'), is_fully_paid integer check (is_fully_paid in (0, 1)),
  foreign key (official_id) references official (id)
) strict;

CREATE INDEX official_leave_by_official on official_leave (official_id, from_day);

CREATE INDEX official_leave_by_state on official_leave (state, to_day);

CREATE INDEX official_leave_by_cancellation on official_leave (cancel_from);

CREATE INDEX official_by_entry on official (entered_on);

CREATE INDEX official_holding_post on official (position_id, status, entered_on);

CREATE TABLE IF NOT EXISTS ledger_row (
  ledger_id text not null check (length(ledger_id) = 26),
  line integer not null check (typeof(line) in ('integer', 'null')),
  place integer not null check (typeof(place) in ('integer', 'null')),
  number text check (length(number) <= 255 and substr(number, -1) <> ' '),
  day text check (day like '____-__-__'),
  due_on text check (due_on like '____-__-__'),
  party text check (length(party) <= 255 and substr(party, -1) <> ' '),
  party_no integer check (typeof(party_no) in ('integer', 'null')),
  reference text check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  account text check (length(account) <= 255 and substr(account, -1) <> ' '),
  description text check (substr(description, -1) <> ' '),
  office text check (length(office) <= 255 and substr(office, -1) <> ' '),
  amount integer check (typeof(amount) in ('integer', 'null')),
  opening integer check (typeof(opening) in ('integer', 'null')),
  debit integer check (typeof(debit) in ('integer', 'null')),
  credit integer check (typeof(credit) in ('integer', 'null')),
  unread text, method text check (length(method) <= 255 and substr(method, -1) <> ' '), status text check (length(status) <= 255 and substr(status, -1) <> ' '), budget integer check (typeof(budget) in ('integer', 'null')), reference_price integer check (typeof(reference_price) in ('integer', 'null')), project_price integer check (typeof(project_price) in ('integer', 'null')),
  primary key (ledger_id, line)
) strict, without rowid;

CREATE TABLE IF NOT EXISTS late_entry (
  id text not null primary key check (length(id) = 26),
  act text not null check (length(act) <= 255 and substr(act, -1) <> ' '),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text check (length(unit_id) = 26),
  done_on text not null check (done_on like '____-__-__'),
  recorded_on text not null check (recorded_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' ')
) strict;

CREATE INDEX late_entry_of on late_entry (subject_id);

CREATE INDEX late_entry_by_time on late_entry (recorded_at, id);

CREATE TABLE IF NOT EXISTS signature (
  id text not null primary key check (length(id) = 26),
  act text not null check (length(act) <= 255 and substr(act, -1) <> ' '),
  subject text not null check (length(subject) <= 60 and substr(subject, -1) <> ' '),
  subject_id text not null check (length(subject_id) = 26),
  unit_id text check (length(unit_id) = 26),
  part_id text check (length(part_id) = 26),
  source text not null check (length(source) <= 60 and substr(source, -1) <> ' '),
  done_on text check (done_on like '____-__-__'),
  paper_number text check (length(paper_number) <= 255 and substr(paper_number, -1) <> ' '),
  fills_blank integer not null check (fills_blank in (0, 1)),
  signer text check (length(signer) <= 255 and substr(signer, -1) <> ' '),
  signer_id text check (length(signer_id) = 26),
  signer_office text check (length(signer_office) <= 60 and substr(signer_office, -1) <> ' '),
  capacity text check (length(capacity) <= 60 and substr(capacity, -1) <> ' '),
  mandate_id text check (length(mandate_id) = 26),
  lines text,
  unverified integer check (unverified in (0, 1)),
  compared_by_name text check (length(compared_by_name) <= 255 and substr(compared_by_name, -1) <> ' '),
  scans text not null,
  signer_changes text check (substr(signer_changes, -1) <> ' '),
  closing_on text check (closing_on like '____-__-__'),
  closing_count integer check (typeof(closing_count) in ('integer', 'null')),
  closing_amount integer check (typeof(closing_amount) in ('integer', 'null')),
  recorded_on text not null check (recorded_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  withdrawn_on text check (withdrawn_on like '____-__-__'),
  version integer not null
) strict;

CREATE INDEX signature_of on signature (subject_id);

CREATE INDEX signature_by_time on signature (recorded_at, id);

CREATE INDEX signature_by_signer on signature (signer_id, signer);

CREATE INDEX decision_step_by_signature on decision_step (signed_by, signature_id);

CREATE INDEX document_draft_by_copy on document_draft (copy_printed_on);

CREATE INDEX issued_paper_by_day on issued_paper (issued_on);

CREATE TABLE IF NOT EXISTS invariant_violation (
  id text not null primary key check (length(id) = 26),
  invariant text not null check (length(invariant) <= 255 and substr(invariant, -1) <> ' '),
  record_id text not null check (length(record_id) <= 255 and substr(record_id, -1) <> ' ')
) strict;

CREATE TABLE IF NOT EXISTS text_basis (
  id text not null primary key check (length(id) = 26),
  texts text not null check (length(texts) <= 255 and substr(texts, -1) <> ' '),
  record_id text not null check (length(record_id) <= 255 and substr(record_id, -1) <> ' '),
  part text not null check (length(part) <= 255 and substr(part, -1) <> ' '),
  line_hashes text not null check (substr(line_hashes, -1) <> ' '),
  noted_hashes text check (substr(noted_hashes, -1) <> ' '),
  is_outdated integer not null check (is_outdated in (0, 1)),
  constraint text_basis_part unique (record_id, texts, part)
) strict;

CREATE INDEX text_basis_outdated on text_basis (is_outdated);

CREATE TABLE IF NOT EXISTS finding_receipt (
  id text not null primary key check (length(id) = 26),
  finding_id text not null check (length(finding_id) = 26),
  follow_up_id text check (length(follow_up_id) = 26),
  received_on text not null check (received_on like '____-__-__'),
  amount integer not null check (typeof(amount) in ('integer', 'null')),
  reference text check (length(reference) <= 255 and substr(reference, -1) <> ' '),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (finding_id) references finding (id),
  foreign key (follow_up_id) references follow_up (id)
) strict;

CREATE INDEX finding_receipt_finding on finding_receipt (finding_id);

CREATE INDEX finding_receipt_follow_up on finding_receipt (follow_up_id);

CREATE TABLE IF NOT EXISTS engagement_agency (
  id text not null primary key check (length(id) = 26),
  engagement_id text not null check (length(engagement_id) = 26),
  agency_id text not null check (length(agency_id) = 26),
  position integer not null check (typeof(position) in ('integer', 'null')),
  is_audited integer not null check (is_audited in (0, 1)),
  from_day text check (from_day like '____-__-__'),
  to_day text check (to_day like '____-__-__'),
  withdrawn_on text check (withdrawn_on like '____-__-__'),
  withdrawn_reason text check (substr(withdrawn_reason, -1) <> ' '),
  version integer not null,
  foreign key (engagement_id) references engagement (id),
  foreign key (agency_id) references unit (id)
) strict;

CREATE INDEX engagement_agency_engagement on engagement_agency (engagement_id);

CREATE INDEX engagement_agency_agency on engagement_agency (agency_id);

CREATE TABLE IF NOT EXISTS follow_up_round (
  id text not null primary key check (length(id) = 26),
  unit_id text not null check (length(unit_id) = 26),
  fiscal_year integer not null check (typeof(fiscal_year) in ('integer', 'null')),
  quarter integer not null check (typeof(quarter) in ('integer', 'null')),
  due_on text not null check (due_on like '____-__-__'),
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (unit_id) references unit (id)
) strict;

CREATE INDEX follow_up_round_unit on follow_up_round (unit_id);

CREATE TABLE IF NOT EXISTS follow_up_letter (
  id text not null primary key check (length(id) = 26),
  round_id text not null check (length(round_id) = 26),
  agency_id text not null check (length(agency_id) = 26),
  reminds_id text check (length(reminds_id) = 26),
  due_on text check (due_on like '____-__-__'),
  letter text check (length(letter) <= 255 and substr(letter, -1) <> ' '),
  sent_on text check (sent_on like '____-__-__'),
  finding_ids text,
  follow_up_ids text,
  recorded_at text not null,
  recorded_by_name text not null check (length(recorded_by_name) <= 255 and substr(recorded_by_name, -1) <> ' '),
  version integer not null,
  foreign key (round_id) references follow_up_round (id),
  foreign key (agency_id) references unit (id),
  foreign key (reminds_id) references follow_up_letter (id)
) strict;

CREATE INDEX follow_up_letter_round on follow_up_letter (round_id);

CREATE INDEX follow_up_letter_agency on follow_up_letter (agency_id);

CREATE INDEX follow_up_letter_reminds on follow_up_letter (reminds_id);

CREATE TABLE IF NOT EXISTS reminder (
  id text not null primary key check (length(id) = 26),
  kind text not null check (length(kind) <= 60 and substr(kind, -1) <> ' '),
  record_id text not null check (length(record_id) = 26),
  account_id text not null check (length(account_id) = 26),
  sender_id text not null check (length(sender_id) = 26),
  sent_on text not null check (sent_on like '____-__-__')
) strict;

CREATE INDEX reminder_account on reminder (account_id);

CREATE INDEX reminder_record on reminder (record_id);
