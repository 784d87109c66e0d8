// What every module builds on: database, transactions, permissions, audit trail, translation and configuration.

export {cliCommand, demoCommand} from './config/command-name.ts'
export {
  type Config,
  ConfigError,
  embeddedDatabaseFile,
  listOutputFolders,
  readConfig,
  redactDatabaseUrl,
} from './config/config.ts'
export {ExampleKeysError, exampleKeys, hasExampleKey} from './config/example-keys.ts'
export {
  assertExampleKeysStayWithExample,
  assertKeysMatchDatabase,
  doKeysMatchDatabase,
  isAwaitingRestore,
  registerOrVerifyKeys,
  reloadReplacedKeys,
  replaceEncryptionKeyFingerprint,
} from './config/installation.store.ts'
export type {MailConfig} from './config/mail-config.ts'
export {getActiveIdentityProvider, type IdentityProvider} from './config/provider-config.ts'
export type {ReasonOnlyInput, RunnableCorrection} from './corrections.ts'
export {awaitAll} from './db/await-all.ts'
export {batchLookups} from './db/batch-lookups.ts'
export {
  awaitPipelinedStatements,
  inBatches,
  mapInBatches,
  prefetchNext,
  readInBatches,
  yieldToEventLoop,
} from './db/batches.ts'
export {createBucketIndex, sumByteLengths, type TrigramTable} from './db/bucket-index.ts'
export type {SortedBucketNumbers} from './db/buckets.ts'
export {cached, readWithoutDependencies, runReadOnlyRequest} from './db/cache.ts'
export {insertMany, maxBatchRows, updateManyRows, upsertManyRows} from './db/cached-insert.ts'
export {cachedQuery, runQueryWithCache} from './db/cached-query.ts'
export {
  buildConcatenatedQuery,
  type ConcatenatedColumns,
  cachedConcatenatedQuery,
  runConcatenatedQuery,
} from './db/concatenated-query.ts'
export type {Database, Reader, Writer} from './db/database.ts'
export {
  columnContains,
  columnMatchesSearch,
  columnsMatchWords,
  forceIndexHint,
  forceJoinOrder,
  getAsciiSqlPlaceholder,
  isDatabaseServer,
  isDatabaseUnavailable,
  isDiskFullError,
  isDuplicateKeyError,
  isMissingColumnError,
  isMissingTableError,
  isRowReferencedError,
  isTableAccessDenied,
  likePattern,
  lockRow,
  openDatabase,
  searchKeyMatchesWords,
  sqlBangkokDay,
  upsert,
} from './db/dialect.ts'
export {withDeferredIndexes} from './db/indexes.ts'
export {insertOrRejectDuplicate} from './db/insert-or-refuse.ts'
export {
  type DatabaseSize,
  databaseSize,
  databaseVersion,
  findLocalDatabaseDataFolder,
  hasTrigger,
} from './db/measure.ts'
export {isRestoring} from './db/migration-lease.ts'
export {
  listAppliedMigrations,
  type MigrationProgress,
  migrate,
  NewerDataVersionError,
  pendingMigrations,
} from './db/migrator.ts'
export {isClusterUnresponsive} from './db/mysql/dialect.ts'
export {failoverRetryTimeoutMs} from './db/mysql/errors.ts'
export {rawQuery} from './db/raw-query.ts'
export {DatabaseNotEmptyError, type RebuildOptions, rebuildDatabase} from './db/rebuild.ts'
export {asUntypedDatabase, type RecordBatchSelector, readBatch, rowById, type TableName, updateRow} from './db/rows.ts'
export {assertSchemaComplete, readSchemaLines} from './db/schema.ts'
export {columnsOfTable, expectedSchemaLines} from './db/schema-file.ts'
export {type RawRow, withConsistentSnapshot} from './db/snapshot.ts'
export {compileSqlCondition, SqlCondition} from './db/sql-condition.ts'
export {connectWithoutDiskSync} from './db/sqlite/dialect.ts'
export {tryAcquireServerLock} from './db/sqlite/one-server.ts'
export {clearTableChanges} from './db/table-changes.ts'
export {retryOnLockConflict} from './db/try-again.ts'
export {createWriteProbe} from './db/write-probe.ts'
export {buildNameLookup, entity} from './entity.ts'
export {translateCitation} from './i18n/citations.ts'
export {nameImportColumn} from './i18n/import-names.ts'
export {translateGlossaryTermsToEnglish, translateTerms} from './i18n/terms.ts'
export {langs, readMessageAreas, type Translate, translator} from './i18n/translator.ts'
export {type DatedStep, listStepsOutOfOrder} from './invariants/date-order.ts'
export {findAllViolations, findViolations, storeViolations} from './invariants/invariant.store.ts'
export {type AnyInvariant, defineInvariant, type TouchedRecords, type Violation} from './invariants/invariant.ts'
export {
  type ActorAccessListLoader,
  type Deps,
  type DocumentDeclaration,
  type DocumentDeclarations,
  listDeclaredDocuments,
  listEnabledModules,
  listEnabledModulesFromAbility,
  listInvariants,
  type Module,
  type ResolveScope,
  recordKinds,
  rememberEnabledModules,
} from './module.ts'
/** Interfaces that modules extend with `declare module '#core'`. @public */
export {
  type Abilities,
  type Ability,
  type Action,
  type ActorLinkedRecordIds,
  type ActorLinkName,
  type ActorLinks,
  buildAbility,
  buildFieldPermissionCheck,
  can,
  canSome,
  type DefineAbilities,
  grantProvinceKey,
  type Permissions,
  type Subject,
} from './permissions/ability.ts'
export {
  type Actor,
  anonymousActor,
  consoleActor,
  formatActorNameForAuditTrail,
  type Grant,
  hasOfficeRole,
  hasRole,
  type Role,
  roles,
  systemActor,
} from './permissions/actor.ts'
export {type ConditionSource, sqlFalse, sqlTrue} from './permissions/conditions.ts'
export {
  approverOffices,
  type Mandate,
  type MandateKind,
  mandateAgencyKey,
  mandateKinds,
  type Office,
} from './permissions/mandate.ts'
export {createRowPrecheck} from './permissions/row-precheck.ts'
export {
  canAccessAllMatchingRows,
  isPermittedInNamedUnit,
  listPermissionRowFilters,
  preventIndexUse,
  splitRulesIntoBranches,
  subqueryHasId,
  visible,
} from './permissions/visible.ts'
export {awaitPendingAccessLogWrites, awaitWriteOrContinueInBackground, recordReadAccess} from './record-access.ts'
export type {RecordKind} from './record-kind.ts'
export {formatTrailActor} from './trail/actor-name.ts'
export {
  type Alert,
  type AlertValue,
  type EventFilter,
  isReadAccessEvent,
  type NewEvent,
  type RecordedEvent,
} from './trail/event.ts'
export {eventMac, serialiseEvent} from './trail/event-mac.ts'
export {buildRestoreEventRows, findLastRestoreId, type RestoreRecord} from './trail/restore-event.ts'
export type {EventTable} from './trail/tables.ts'
export {
  findNewestEventId,
  hashPayload,
  listEventPayloads,
  listFormerFieldValues,
  loadLatestEventByRecord,
  loadRecordEvents,
  type Payload,
} from './trail/trail.store.ts'
export {
  type Caller,
  filterListenerEvents,
  type Listener,
  runAndRollBack,
  type Tx,
  transact,
} from './transaction.ts'
export {
  assertVersionUnchanged,
  type ExtraEventFields,
  hasChangedFields,
  type NewRow,
  type RowOf,
  withEvents,
} from './with-events.ts'
