import {CamelCasePlugin} from 'kysely'
import {type AnyDatabase, addColumn, id} from './columns.ts'

// biome-ignore lint/suspicious/noExplicitAny: the columns that this migration reads have no types any more
type Row = Record<string, any>

/** The tables that kept a copy of a signature's lines, each with its subject and the column of the signature's date. */
const tables = {
  docket_step: ['DocketStep', 'onDay'],
  link: ['Link', 'sentOn'],
  gift_policy: ['GiftPolicy', 'declaredOn'],
  control_report: ['ControlReport', 'signedOn'],
  control_assessment: ['ControlAssessment', 'submittedOn'],
  control_review: ['ControlReview', 'signedOn'],
  risk_plan: ['RiskPlan', 'signedOn'],
} as const

/**
 * Points each record that has a copy of a signature's lines to a signature with the same lines. If there is none, the
 * copy becomes a signature with the record's ID. A later migration drops the copies.
 */
export async function up(db: AnyDatabase) {
  for (const table of Object.keys(tables)) await addColumn(db, table, 'signature_id', id({nullable: true}))

  const rows = db.withPlugin(new CamelCasePlugin())
  await rows.deleteFrom('signature').where('act', '=', 'record-signed').execute()
  for (const [table, [subject, dayColumn]] of Object.entries(tables)) {
    const records: Row[] = await rows.selectFrom(table).selectAll().where('signature', 'is not', null).execute()
    for (const row of records) {
      const copy = {...row, subject, doneOn: row[dayColumn], lines: JSON.parse(row.signature)}
      const signatureId =
        (await findApproval(rows, copy)) ?? (await adoptEntry(rows, copy)) ?? (await insertSignature(rows, copy))
      await rows.updateTable(table).set({signatureId}).where('id', '=', row.id).execute()
    }
  }
}

const preferSameDay = (signatures: Row[], {doneOn}: Row): Row | undefined =>
  signatures.find((each) => each.doneOn === doneOn) ?? signatures[0]

/** Finds the latest signature on the record's approved requests that has the lines of the copy. */
async function findApproval(db: AnyDatabase, copy: Row): Promise<string | undefined> {
  const signatures: Row[] = await db
    .selectFrom('decision')
    .innerJoin('decisionStep as step', 'step.decisionId', 'decision.id')
    .innerJoin('signature', 'signature.id', 'step.signatureId')
    .select(['signature.id', 'signature.doneOn', 'signature.lines'])
    .where('decision.subject', '=', copy.subject)
    .where('decision.subjectId', '=', copy.id)
    .where('decision.state', 'in', ['approved', 'noted'])
    .orderBy('decision.id', 'desc')
    .orderBy('step.round', 'desc')
    .orderBy('step.place', 'desc')
    .execute()
  const same = signatures.filter(({lines}) => JSON.stringify(JSON.parse(lines)) === JSON.stringify(copy.lines))
  return preferSameDay(same, copy)?.id
}

const readName = ({lines}: Row): string | null => /^\((.*)\)$/s.exec(lines[0] ?? '')?.[1]?.trim() || null

/**
 * Finds the paper from which a docket step or an assessment was entered without an approval request, and gives it the
 * lines of the copy. The version of a step from before a correction has its own ID, and the place of that step.
 */
async function adoptEntry(db: AnyDatabase, copy: Row): Promise<string | undefined> {
  const {subject, docketId, place, state} = copy
  if (subject !== 'DocketStep' && subject !== 'ControlAssessment') return undefined
  const stepIds =
    state === 'corrected' &&
    db.selectFrom('docketStep').select('id').where('docketId', '=', docketId).where('place', '=', place)
  const entries: Row[] = await db
    .selectFrom('signature')
    .select(['id', 'doneOn', 'signer', 'withdrawnOn'])
    .where('subject', '=', subject)
    .where('subjectId', 'in', stepIds || [copy.id])
    .where('source', '=', 'entry')
    .orderBy('id', 'desc')
    .execute()
  const entry = entries.find(
    ({doneOn, signer, withdrawnOn}) =>
      doneOn === copy.doneOn && signer !== null && signer === readName(copy) && !(withdrawnOn && state === 'submitted'),
  )
  if (entry) await db.updateTable('signature').set({lines: copy.signature}).where('id', '=', entry.id).execute()
  return entry?.id
}

const bangkokDay = (at: string) => new Date(Date.parse(at) + 7 * 3_600_000).toISOString().slice(0, 10)

/** Stores a copy as a signature of the source `screen`, which is not in the auditors' list of later entries. */
async function insertSignature(db: AnyDatabase, copy: Row): Promise<string> {
  const {id, subject, unitId = null, doneOn, signature: lines, recordedAt, recordedByName} = copy
  const recordedOn = bangkokDay(recordedAt)
  await db
    .insertInto('signature')
    .values({
      ...{id, act: 'record-signed', subject, subjectId: id, unitId, source: 'screen', doneOn: doneOn ?? recordedOn},
      ...{signer: readName(copy), lines, fillsBlank: 0, scans: '[]'},
      ...{recordedOn, recordedAt, recordedByName, version: 1},
    })
    .execute()
  return id
}
