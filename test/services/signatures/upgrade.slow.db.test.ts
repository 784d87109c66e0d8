import test, {type ExecutionContext} from 'ava'
import {type Deps, listAppliedMigrations, migrate, pendingMigrations} from '#core'
import {selectSignedSteps} from '#services/approvals'
import {findSignedOriginal} from '#services/documents/original/original.store.ts'
import {selectLateEntriesForOversight} from '#services/late-entries/late-entry.store.ts'
import {loadSignatureLines, parseScanIds} from '#services/signatures'
import {up as copySignatures} from '../../../migrations/0209-one-signature-table.ts'
import {up as pointToSignatures} from '../../../migrations/0212-record-signatures.ts'
import {depsWithDatabase} from '../../support/app.ts'
import {type FormerDatabase, type FormerRow, insertFormerSignatures} from '../../support/releases/former-signatures.ts'
import {openReleasedDatabase} from '../../support/releases/released.ts'
import {releasedFormats} from '../../support/releases/released-formats.ts'
import {loadCurrentCaller} from '../../support/services/paper-office.ts'

type Database = Deps['db']

const signedTables = [
  'docketStep',
  'link',
  'giftPolicy',
  'controlReport',
  'controlAssessment',
  'controlReview',
  'riskPlan',
] as const

const pick = (rows: FormerRow[], columns: string) =>
  rows.map((row) => Object.fromEntries(columns.split(' ').map((name) => [name, row[name] ?? null])))

const readAll = (db: Database, table: string) =>
  (db as unknown as FormerDatabase).selectFrom(table).selectAll().orderBy('id').execute()

async function migrateBefore(db: Database, number: string): Promise<void> {
  const names = [...(await listAppliedMigrations(db)), ...(await pendingMigrations(db))]
  await migrate(
    db,
    names.filter((name) => name < number),
  )
}

async function assertSameSteps(t: ExecutionContext, db: Database, before: FormerRow[]) {
  const signed = (steps: FormerRow[]) =>
    pick(
      steps.filter(({state}) => state === 'done'),
      'id signedBy signedByName capacity signature signedOn onPaper',
    ).map((step) => ({...step, onPaper: Number(step.onPaper)}))
  const after = await selectSignedSteps(db).orderBy('step.id').execute()
  t.true(signed(before).length > 40)
  t.deepEqual(signed(after), signed(before))
  const signatureIds = after.flatMap(({signatureId}) => signatureId ?? [])
  t.is(new Set(signatureIds).size, signed(before).length, 'each signed step has a signature of its own')
}

async function assertSameEntries(t: ExecutionContext, db: Database, before: FormerRow[]) {
  const signatures = (await readAll(db, 'signature')).filter(({source}) => source === 'paper' || source === 'entry')
  const byId = (rows: FormerRow[]) => rows.toSorted((one, other) => (one.id < other.id ? -1 : 1))
  const columns = 'id act subject subjectId unitId doneOn recordedOn recordedAt recordedByName signer withdrawnOn'
  const all = `${columns} paperNumber signerId unverified comparedByName`
  t.deepEqual(pick(byId([...signatures, ...(await readAll(db, 'lateEntry'))]), all), pick(before, all))

  const auditor = await db.selectFrom('roleGrant').select('accountId').where('role', '=', 'chief-auditor').execute()
  const {ability} = await loadCurrentCaller(depsWithDatabase(db), auditor[0] as never)
  const listed = before.filter(({doneOn, recordedOn, signer, fromPaper}) => doneOn < recordedOn || signer || fromPaper)
  t.deepEqual(pick(byId(await selectLateEntriesForOversight(db, ability).execute()), columns), pick(listed, columns))
}

async function assertSameOriginals(t: ExecutionContext, db: Database, before: FormerRow[]) {
  const after = await Array.fromAsync(before, async ({id}) => {
    const original = await findSignedOriginal(db, id)
    return {...original?.signature, ...original}
  })
  const columns = 'id letter signedOn fileId signerChanges closingOn closingCount closingAmount version'
  t.deepEqual(pick(after, columns), pick(before, columns))
  t.is((await readAll(db, 'signature')).filter(({source}) => source === 'original').length, before.length)
}

for (const format of releasedFormats)
  test(`format ${format}: the upgrade moves every signature into one table, once and unchanged`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const onPaper = (await readAll(db, 'decisionStep')).filter(({onPaper}) => onPaper === 1)
    await migrateBefore(db, '0209')
    const added = await insertFormerSignatures(db as unknown as FormerDatabase)
    const steps = await readAll(db, 'decisionStep')
    const entries = await readAll(db, 'paperRecord')
    const originals = await readAll(db, 'signedOriginal')
    const records = await Array.fromAsync(signedTables, (table) => readAll(db, table))

    // An upgrade that is interrupted on a database server runs its last migration again.
    await migrateBefore(db, '0210')
    await copySignatures(db.withoutPlugins())
    await migrateBefore(db, '0212')
    await pointToSignatures(db.withoutPlugins())
    await migrate(db)

    await assertSameSteps(t, db, steps)
    const corrected = entries.map((row) => (row.id === added.setAsideId ? {...row, signer: added.signer} : row))
    await assertSameEntries(t, db, corrected)
    await assertSameOriginals(t, db, originals)
    for (const [at, table] of signedTables.entries())
      t.deepEqual(
        await Array.fromAsync(await readAll(db, table), ({signatureId}) => loadSignatureLines(db, signatureId)),
        records[at]?.map(({signature}) => JSON.parse(signature)),
        `${table} prints the same lines`,
      )

    const signatures = await readAll(db, 'signature')
    const ofSteps = signatures.filter(({act}) => act === 'request-signed')
    t.true(onPaper.length > 0)
    for (const {id, signedByName: signer, signedBy: signerId, signedOn: doneOn} of onPaper)
      t.deepEqual(
        pick(
          ofSteps.filter(({partId}) => partId === id),
          'signer signerId doneOn source',
        ),
        [{signer, signerId, doneOn, source: 'paper'}],
      )
    const linked = (await readAll(db, 'decisionStep')).filter(({id}) =>
      added.enteredTwice.some((step) => step.id === id),
    )
    t.deepEqual(pick(linked, 'id signatureId'), added.enteredTwice)
    const scanned = ofSteps.find(({partId, withdrawnOn}) => partId === added.scanned.stepId && !withdrawnOn)
    t.deepEqual(parseScanIds({scans: scanned?.scans}), added.scanned.scanIds)
    const withdrawn = signatures.filter(({source, withdrawnOn}) => source === 'original' && withdrawnOn)
    t.deepEqual(pick(withdrawn, 'id'), [{id: added.withdrawnCopyId}])

    // Only a copy that no other signature holds becomes a signature of its own.
    const own = signatures.filter(({act}) => act === 'record-signed')
    const onScreen = format === 1 ? [] : ['ControlAssessment', 'ControlReview']
    t.deepEqual(own.map(({subject}) => subject).sort(), [...onScreen, 'GiftPolicy'])
    t.is(own.find(({subject}) => subject === 'GiftPolicy')?.subjectId, added.differing.subjectId)
  })
