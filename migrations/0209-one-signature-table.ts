import {CamelCasePlugin} from 'kysely'
import {
  type AnyDatabase,
  addColumn,
  createIndex,
  createTable,
  day,
  flag,
  id,
  instant,
  json,
  money,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

// biome-ignore lint/suspicious/noExplicitAny: the rows of the tables that this migration empties have no types any more
type Row = Record<string, any>

/**
 * Creates one table for all signatures, and copies them from the entries from paper, the signed originals and the steps of
 * approval requests. Past dates without a paper get a table of their own. The next migration drops what was copied.
 */
export async function up(db: AnyDatabase) {
  const entry = {id: id({primary: true}), act: name(), subject: word(), subject_id: id(), unit_id: id({nullable: true})}
  const recorded = {recorded_on: day(), recorded_at: instant(), recorded_by_name: name()}
  await createTable(
    db,
    'late_entry',
    {...entry, done_on: day(), ...recorded},
    {index: {late_entry_of: ['subject_id'], late_entry_by_time: ['recorded_at', 'id']}},
  )
  await createTable(
    db,
    'signature',
    {
      ...entry,
      part_id: id({nullable: true}),
      source: word(),
      done_on: day({nullable: true}),
      paper_number: name({nullable: true}),
      fills_blank: flag(),
      signer: name({nullable: true}),
      signer_id: id({nullable: true}),
      signer_office: word({nullable: true}),
      capacity: word({nullable: true}),
      mandate_id: id({nullable: true}),
      lines: json({nullable: true}),
      unverified: flag({nullable: true}),
      compared_by_name: name({nullable: true}),
      scans: json(),
      signer_changes: text({nullable: true}),
      closing_on: day({nullable: true}),
      closing_count: number({nullable: true}),
      closing_amount: money({nullable: true}),
      ...recorded,
      withdrawn_on: day({nullable: true}),
      version: version(),
    },
    {
      index: {
        signature_of: ['subject_id'],
        signature_by_time: ['recorded_at', 'id'],
        signature_by_signer: ['signer_id', 'signer'],
      },
    },
  )
  await addColumn(db, 'decision_step', 'signature_id', id({nullable: true}))
  await createIndex(db, 'decision_step', 'decision_step_by_signature', ['signed_by', 'signature_id'])

  const rows = db.withPlugin(new CamelCasePlugin())
  await rows.deleteFrom('lateEntry').execute()
  await rows.deleteFrom('signature').execute()
  const entries: Row[] = await rows.selectFrom('paperRecord').selectAll().orderBy('id', 'desc').execute()
  const hasPaper = (row: Row) => row.fromPaper || row.signer || row.paperNumber || row.comparedByName
  await insertRows(rows, 'lateEntry', entries.filter((row) => !hasPaper(row)).map(toLateEntry))
  const signatures = entries
    .filter(hasPaper)
    .map(({fromPaper, ...row}): Row => ({...row, source: fromPaper ? 'entry' : 'paper'}))
  const ofSteps = await linkSteps(rows, signatures)
  await insertRows(
    rows,
    'signature',
    [...signatures, ...ofSteps, ...(await readOriginals(rows))].map((row) => ({...blank, ...row})),
  )
}

const blank = {
  ...Object.fromEntries(
    `partId unitId doneOn paperNumber signer signerId signerOffice capacity mandateId lines unverified comparedByName
    signerChanges closingOn closingCount closingAmount withdrawnOn`
      .split(/\s+/)
      .map((column) => [column, null]),
  ),
  fillsBlank: 0,
  scans: '[]',
  version: 1,
}

async function insertRows(db: AnyDatabase, table: string, rows: Row[]) {
  for (let at = 0; at < rows.length; at += 200)
    await db
      .insertInto(table)
      .values(rows.slice(at, at + 200))
      .execute()
}

const toLateEntry = ({id, act, subject, subjectId, unitId, doneOn, recordedOn, recordedAt, recordedByName}: Row) => ({
  id,
  act,
  subject,
  subjectId,
  unitId,
  doneOn,
  recordedOn,
  recordedAt,
  recordedByName,
})

const bangkokDay = (at: string) => new Date(Date.parse(at) + 7 * 3_600_000).toISOString().slice(0, 10)

const toRecorded = ({recordedAt, recordedByName}: Row) => ({
  recordedOn: bangkokDay(recordedAt),
  recordedAt,
  recordedByName,
})

/** Returns a ULID of the given instant, so that a signer's list stays in the order of signing. */
function toIdAt(instant: string, id: string): string {
  const digits = [...Date.parse(instant).toString(32).padStart(10, '0')]
  return digits.map((digit) => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'[Number.parseInt(digit, 32)]).join('') + id.slice(10)
}

/**
 * Gives each signed step its signature. A signature from paper was also stored as an entry, of the request or of its
 * record, and that entry gains the step's lines and scans.
 * @returns the signatures that have no entry
 */
async function linkSteps(db: AnyDatabase, entries: Row[]): Promise<Row[]> {
  const steps: Row[] = await db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .selectAll('step')
    .select(['decision.subjectId', 'decision.state as requestState'])
    .where('step.state', '=', 'done')
    .orderBy('step.decisionId', 'desc')
    .orderBy('step.place', 'desc')
    .execute()
  const files = await db
    .selectFrom('file')
    .select(['id', 'subjectId', 'storedAt'])
    .where('subject', '=', 'Decision')
    .orderBy('id')
    .execute()
  const filesByRequest = Map.groupBy(files, (file) => file.subjectId)
  const entriesBySignature = Map.groupBy(entries, (entry) => `${entry.doneOn} ${entry.signer}`)
  const entriesByStep = Map.groupBy(entries, (entry) => entry.partId)
  const added: Row[] = []
  for (const step of steps) {
    const {decisionId, signedOn: doneOn, signedByName: signer, signedBy, capacity, mandateId, recordedAt} = step
    const same = step.onPaper ? (entriesBySignature.get(`${doneOn} ${signer}`) ?? []).filter((each) => !each.lines) : []
    const ofRecord = same.filter((each) => !signedBy && each.subjectId === step.subjectId)
    const isWithdrawn = step.requestState === 'withdrawn'
    const candidates = ofRecord.filter((each) => Boolean(each.withdrawnOn) === isWithdrawn)
    const entry =
      same.find((each) => each.partId === step.id) ??
      candidates.find((each) => each.recordedAt === recordedAt) ??
      candidates[0] ??
      ofRecord[0] ??
      (step.onPaper ? entriesByStep.get(step.id)?.[0] : undefined)
    const signature: Row = entry ?? {
      id: toIdAt(recordedAt, step.id),
      act: 'request-signed',
      subject: 'Decision',
      subjectId: decisionId,
      partId: step.id,
      unitId: step.unitId,
      source: step.onPaper ? 'paper' : 'screen',
      doneOn,
      signer,
      signerId: signedBy,
      signerOffice: signedBy && step.office,
      ...toRecorded(step),
    }
    if (!entry) added.push(signature)
    // A scan that was stored before a signature does not show it.
    const scans = (filesByRequest.get(decisionId) ?? [])
      .filter((file) => file.storedAt >= recordedAt)
      .map((file) => file.id)
    signature.scans = JSON.stringify([...JSON.parse(signature.scans ?? '[]'), ...scans])
    // The signer of a request that was set aside for the signer's changes was corrected only in its step.
    if (signature.signer !== signer) signature.signerId = signedBy
    Object.assign(signature, {doneOn, signer, capacity, mandateId, lines: step.signature})
    await db.updateTable('decisionStep').set({signatureId: signature.id}).where('id', '=', step.id).execute()
  }
  return added
}

/** Reads the signed originals. Each has the ID of its archived edition, or of the request whose memorandum it numbers. */
async function readOriginals(db: AnyDatabase): Promise<Row[]> {
  const signatures: Row[] = []
  for (const {id, letter, signedOn, fileId, ...kept} of await db.selectFrom('signedOriginal').selectAll().execute()) {
    const edition = await db
      .selectFrom('issuedPaper')
      .select(['kind', 'model', 'recordedAt', 'recordedByName'])
      .where('id', '=', id)
      .executeTakeFirst()
    const request = await db
      .selectFrom('decision')
      .select(['unitId', 'proposedAt as recordedAt', 'proposedByName as recordedByName'])
      .where('id', '=', id)
      .executeTakeFirst()
    const owner = edition ?? request
    if (!owner) continue
    const {signature} = JSON.parse(edition?.model ?? '{}')
    const lines = Array.isArray(signature) && signature.every((line) => typeof line === 'string') ? signature : null
    const recorded = toRecorded(owner)
    signatures.push({
      ...kept,
      ...recorded,
      id,
      act: edition ? 'document-signed' : 'memorandum-signed',
      subject: edition ? 'IssuedPaper' : 'Decision',
      subjectId: id,
      unitId: request?.unitId ?? null,
      source: 'original',
      doneOn: signedOn,
      paperNumber: letter,
      fillsBlank: 1,
      signer: /^\(([^\s.].{0,250})\)$/.exec(lines?.[0] ?? '')?.[1]?.trim() ?? null,
      lines: lines && JSON.stringify(lines),
      scans: JSON.stringify(fileId ? [fileId] : []),
      // The copy of a document that is never archived was withdrawn by removing its date.
      withdrawnOn: edition?.kind.startsWith('signed-') && !signedOn ? recorded.recordedOn : null,
    })
  }
  return signatures
}
