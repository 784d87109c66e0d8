// Adds signatures that the released examples lack, in the tables as they were before migration 0209.
import {hash} from 'node:crypto'
import type {Kysely} from 'kysely'
import {newId} from '#lib'

// biome-ignore lint/suspicious/noExplicitAny: the former tables have no types any more
export type FormerRow = Record<string, any>
export type FormerDatabase = Kysely<Record<string, FormerRow>>

const doneOn = '2026-10-05'
const recorded = {recordedAt: '2026-10-20T03:00:00.000Z', recordedByName: 'นางบันทึก ภายหลัง'}
const signer = 'นายเดิม ลงนาม'
const linesOf = (name: string, ...posts: string[]) => JSON.stringify([`(${name})`, ...posts, 'ผู้ว่าราชการจังหวัดมุกดาหาร'])

/** Inserts the rows, and returns the IDs by which a test finds them. */
export async function insertFormerSignatures(db: FormerDatabase) {
  const first = (table: string) => db.selectFrom(table).selectAll().orderBy('id').executeTakeFirst()
  const model = (await first('decision')) as FormerRow
  const modelStep = (await first('decisionStep')) as FormerRow
  const {unitId} = model

  async function insert(table: string, row: FormerRow): Promise<string> {
    const {id = newId()} = row
    await db
      .insertInto(table)
      .values({...row, id})
      .execute()
    return id
  }
  const insertEntry = (row: FormerRow) =>
    insert('paperRecord', {
      ...{unitId, doneOn, signer, fromPaper: 1, scans: '[]', recordedOn: '2026-10-20', ...recorded, version: 1},
      ...row,
    })
  const insertScan = (subject: string, subjectId: string, storedAt = recorded.recordedAt) =>
    insert('file', {
      ...{name: 'scan.pdf', mediaType: 'application/pdf', size: 0, sha256: hash('sha256', ''), chunks: 0, sealed: 0},
      ...{subject, subjectId, storedAt, storedByName: recorded.recordedByName},
    })
  async function insertRequest(request: FormerRow, step: FormerRow = {}) {
    const decisionId = await insert('decision', {
      ...model,
      id: newId(),
      subjectId: newId(),
      state: 'approved',
      ...request,
    })
    const stepId = await insert('decisionStep', {
      ...{...modelStep, id: newId(), decisionId, state: 'done', kind: 'decision', outcome: 'approve', onPaper: 1},
      ...{signedBy: null, signedByName: signer, capacity: 'holder', signature: linesOf(signer), signedOn: doneOn},
      ...{...recorded, ...step},
    })
    const entry = {act: 'request-signed', subject: 'Decision', subjectId: decisionId, partId: stepId, fromPaper: 0}
    return {decisionId, stepId, entry}
  }
  const insertEdition = (kind: string) =>
    insert('issuedPaper', {
      ...{kind, subjectId: newId(), edition: 1, issuedOn: doneOn, afterwards: 0, named: '[]', ...recorded},
      ...{model: `{"signature":${linesOf(signer)}}`, sheet: '<main></main>', hash: hash('sha256', '<main></main>')},
    })
  async function insertPolicy(signature: string) {
    const policy = {unitId, fiscalYear: 2570, words: 'งดรับ', state: 'declared', declaredOn: doneOn, signature}
    const subjectId = await insert('giftPolicy', {...policy, ...recorded, version: 1})
    return {subject: 'GiftPolicy', subjectId}
  }

  // An approval that was entered from paper, withdrawn, and entered again with the same date and signer.
  const policy = await insertPolicy(linesOf(signer))
  const declared = {...policy, act: 'gift-policy-declared'}
  const enteredTwice = []
  for (const withdrawnOn of ['2026-10-21', null]) {
    const scans = JSON.stringify([await insertScan(policy.subject, policy.subjectId)])
    const signatureId = await insertEntry({...declared, scans, withdrawnOn})
    const {stepId} = await insertRequest({...policy, state: withdrawnOn ? 'withdrawn' : 'approved'})
    enteredTwice.push({id: stepId, signatureId})
  }

  // A correction changed only the name in the record's copy, and all lines in the step.
  const differing = await insertPolicy(linesOf(signer, 'ปลัดจังหวัด รักษาราชการแทน'))
  await insertEntry({...differing, act: 'gift-policy-declared'})
  await insertRequest(differing)

  // A signature whose signer was corrected, with a scan from before it, its own scan, and a scan that was added later.
  const scanned = await insertRequest({})
  await insertEntry({...scanned.entry, signer: 'นายพิมพ์ ผิดคน', withdrawnOn: '2026-10-21'})
  await insertEntry(scanned.entry)
  await insertScan('Decision', scanned.decisionId, '2026-10-19T03:00:00.000Z')
  const scanIds = [
    await insertScan('Decision', scanned.decisionId),
    await insertScan('Decision', scanned.decisionId, '2026-11-01T03:00:00.000Z'),
  ]

  // A request that was set aside for its signer's changes. A later correction of the signer reached only its step.
  const setAside = await insertRequest({state: 'recalled'})
  const setAsideId = await insertEntry({...setAside.entry, signer: 'นายพิมพ์ ผิดคน', withdrawnOn: '2026-10-21'})

  await insertEntry({act: 'docket-step', subject: 'DocketStep', subjectId: newId(), fromPaper: 0, signer: null})

  const docketStep = await first('docketStep')
  if (docketStep) {
    const step = {...docketStep, place: 90, onDay: doneOn, state: 'done', paper: null, decisionId: null}
    const subjectId = await insert('docketStep', {...step, id: newId(), signature: `["(${signer})"]`})
    await insert('docketStep', {...step, id: newId(), state: 'corrected', signature: '["(นายพิมพ์ ผิดคน)"]'})
    const entry = {act: 'docket-step', subject: 'DocketStep', subjectId}
    await insertEntry({...entry, signer: 'นายพิมพ์ ผิดคน', withdrawnOn: '2026-10-21'})
    await insertEntry(entry)
  }
  const assessment = await db
    .selectFrom('controlAssessment')
    .selectAll()
    .where('state', '=', 'submitted')
    .executeTakeFirst()
  if (assessment) {
    const sent = {act: 'control-assessment-sent', subject: 'ControlAssessment', subjectId: assessment.id}
    await insertEntry({
      ...sent,
      doneOn: assessment.submittedOn,
      signer: JSON.parse(assessment.signature)[0].slice(1, -1),
    })
  }

  const original = {letter: 'มห 0017.5/99', signedOn: doneOn, version: 2}
  const editionId = await insertEdition('petitioner-letter')
  const fileId = await insertScan('IssuedPaper', editionId)
  await insert('signedOriginal', {...original, id: editionId, fileId, signerChanges: 'แก้วันนัดเป็นวันจันทร์'})
  await insert('signedOriginal', {...original, id: scanned.decisionId})
  const closing = {closingOn: '2026-09-30', closingCount: 3, closingAmount: 125_050}
  await insert('signedOriginal', {...original, ...closing, id: await insertEdition('signed-report')})
  const withdrawnCopyId = await insert('signedOriginal', {id: await insertEdition('signed-report'), version: 2})

  return {enteredTwice, differing, scanned: {...scanned, scanIds}, setAsideId, withdrawnCopyId, signer}
}
