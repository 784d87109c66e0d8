// What every module builds on: database, transactions, permissions, audit trail, translation and configuration.

export {cliCommand, demoCommand} from './config/command-name.ts'
export {type Config, ConfigError, embeddedDatabaseFile, readConfig, shownUrl, writtenFolders} from './config/config.ts'
export {adoptKeys, compareKeys, confirmKeys} from './config/installation.store.ts'
export type {MailConfig} from './config/mail-config.ts'
export {type Provider, signOnProvider} from './config/provider-config.ts'
export type {Declared, Reasoned} from './corrections.ts'
export {awaitAll} from './db/await-all.ts'
export {allDone, inBatches, oneAhead, readInBatches, yieldToEventLoop} from './db/batches.ts'
export {bucketsIn, bytesOf, type TrigramTable} from './db/bucket-index.ts'
export type {Buckets} from './db/buckets.ts'
export {asReadingRequest, cached} from './db/cache.ts'
export {batchRows, changeMany, insertMany, overwriteMany} from './db/cached-insert.ts'
export {cachedQuery, cachedRows} from './db/cached-query.ts'
export type {Database, Reader, Writer} from './db/database.ts'
export {
  asciiParameter,
  byIndex,
  contains,
  isDatabaseUnavailable,
  isDenied,
  isDuplicate,
  isFull,
  isNoColumn,
  isNoTable,
  isReferenced,
  isServer,
  joinedInOrder,
  likePattern,
  lockRow,
  matches,
  openDatabase,
  sqlBangkokDay,
  upsert,
} from './db/dialect.ts'
export {indexedAfterwards} from './db/indexes.ts'
export {insertOrRefuse} from './db/insert-or-refuse.ts'
export {type DatabaseSize, databaseSize, databaseVersion, hasTrigger, localServerFolder} from './db/measure.ts'
export {isRestoring} from './db/migration-lease.ts'
export {LaterVersion, type MigrationProgress, migrate, pendingMigrations, seenMigrations} from './db/migrator.ts'
export {isClusterSilent} from './db/mysql/dialect.ts'
export {failoverMs} from './db/mysql/errors.ts'
export {rawQuery} from './db/raw-query.ts'
export {NotEmpty, type RebuildOptions, rebuild} from './db/rebuild.ts'
export {anyTable, type Batch, readBatch, rowById, type Table, updateRow} from './db/rows.ts'
export {confirmTables, tablesOf} from './db/schema.ts'
export {inSnapshot, type Row} from './db/snapshot.ts'
export {compiledCondition, SqlCondition} from './db/sql-condition.ts'
export {connectUnsynced} from './db/sqlite/dialect.ts'
export {isOnlyServer} from './db/sqlite/one-server.ts'
export {clearTableChanges} from './db/table-changes.ts'
export {columnsOfTable} from './db/table-columns.ts'
export {askTexts, cachedTextsQuery, type Shown, textsQuery} from './db/texts.ts'
export {together} from './db/together.ts'
export {tryAgain} from './db/try-again.ts'
export {writeProbe} from './db/write-probe.ts'
export {entity, namesFrom} from './entity.ts'
export {citationIn} from './i18n/citations.ts'
export {termsInEnglish} from './i18n/terms.ts'
export {langs, readAreas, type Translate, translator} from './i18n/translator.ts'
export {
  type Deps,
  limitModules,
  type Module,
  modulesFor,
  modulesOf,
  type ResolveScope,
  recordKinds,
  type TiesOf,
} from './module.ts'
/** Interfaces that modules extend with `declare module '#core'`. @public */
export {
  type Abilities,
  type Ability,
  type Action,
  buildAbility,
  can,
  canOn,
  canSome,
  type DefineAbilities,
  type Permissions,
  provinceOfGrant,
  type Subject,
  type TieLists,
  type TieName,
  type Ties,
} from './permissions/ability.ts'
export {
  type Actor,
  console,
  type Grant,
  hasRole,
  nameInTrail,
  nobody,
  type Role,
  roles,
  system,
} from './permissions/actor.ts'
export {always, type ConditionSource, never} from './permissions/conditions.ts'
export {type Mandate, type MandateKind, mandateKinds, type Office, offices, placeOf} from './permissions/mandate.ts'
export {branches, branchesOf, hasId, reaches, visible, withoutIndex} from './permissions/visible.ts'
export {whoHas} from './permissions/who-has.ts'
export {allRecorded, awaitBriefly, recordSeen} from './record-access.ts'
export type {RecordKind} from './record-kind.ts'
export {actorText} from './trail/actor-name.ts'
export type {Alert, AlertValue, NewEvent} from './trail/event.ts'
export {eventContent, eventMac} from './trail/event-mac.ts'
export type {EventTable} from './trail/tables.ts'
export {
  formerValues,
  hashPayload,
  historyOf,
  latestEvents,
  newestEvent,
  type Payload,
  payloadsOf,
} from './trail/trail.store.ts'
export {
  type Caller,
  type EventFilter,
  eventsFor,
  type Listener,
  type Recorded,
  type Tx,
  transact,
} from './transaction.ts'
export {
  assertUnchanged,
  differs,
  type EventExtras,
  type NewRow,
  type RowOf,
  withEvents,
} from './with-events.ts'
