// Defines the approval request for a docket step that needs a signature, so that it follows the ordinary approval
// workflow.

import {anonymousActor, type Deps, type Tx} from '#core'
import {conflict, type Message, Refusal, readJson} from '#lib'
import {correctDisciplinaryOrderSigner} from '#modules/personnel'
import {invalidateAllAbilities} from '#services/accounts'
import {
  type ApprovalKind,
  type ApprovalResult,
  headingBlock,
  type SignerCorrection,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'
import {releaseExternalDocumentNumber} from '#services/registers'
import {loadSignatureLines} from '#services/signatures'
import type {Day} from '#thai'
import {docketById, docketStepById, docketSteps, loadDossier} from '../docket/docket.store.ts'
import {docketStepSubject, docketSubject} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {lockDocket, refreshDocketState} from '../docket/lock.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {validateWitnessAnonymity} from '../inquiry/anonymity.ts'
import {findDocketStepKind} from '../kinds.ts'
import {isSignerBarred} from '../power/commander.ts'
import {compareStepDocuments} from './changed-facts.ts'
import {allNamesConfirmed, createSecretComplainantDetector, selectTextsForAccused} from './disclosure.ts'
import {issuedStepDocumentTemplate} from './issued-paper.ts'
import {
  type ArchivedDocument,
  buildStepLabelledValuesBlock,
  buildStepSigningCopy,
  loadStepLetterChanges,
} from './paper.ts'
import {determinePaperStepSafeguards} from './signer.ts'
import {applyStepEffects, recordOrSubmitDocketStep} from './step.actions.ts'
import {type DocketStepContext, readStepDocument, type StepDocument, type StepKind} from './step.ts'
import {parseStepForm, restoreOutgoingTexts} from './step-form.ts'
import {buildOrderCoveringMemo, collectDocumentTexts, parseStoredStepDocument} from './step-wording.ts'
import {buildStepContext, getNextStepSequence} from './step-write.ts'

export const docketStepApproval: ApprovalKind = {
  label: 'docket.matter',
  subject: docketStepSubject,
  routes: [
    {
      id: 'governor',
      label: 'docket.desk.governor',
      steps: [
        {office: 'head-of-office', kind: 'opinion'},
        {office: 'governor', kind: 'decision'},
      ],
    },
    ...(['deputy-governor', 'head-of-office'] as const).map((office) => ({
      id: office,
      label: `docket.desk.${office}`,
      steps: [{office, kind: 'decision' as const}],
    })),
  ],
  href: (id) => `/integrity/steps/${id}`,
  async draw(db, id) {
    const step = await docketStepById(db, id)
    if (!step?.paper) return null
    const {unitId, reference} = await docketById(db, step.docketId)
    const paper = readStepDocument(step.paper) as ArchivedDocument
    const {form, office, closing, urgency} = paper
    // The approver must see whatever the author changed in the letter's head and foot.
    const {
      to = paper.to,
      subject: title = paper.title,
      references,
      enclosed,
      copies,
    } = await loadStepLetterChanges(db, id)
    const changed = buildStepLabelledValuesBlock({อ้างถึง: references, สิ่งที่ส่งมาด้วย: enclosed, สำเนาส่ง: copies})
    const blocks = references || enclosed || copies ? [...paper.blocks, changed] : paper.blocks
    const opening = form === 'letter' ? `(หนังสือถึง ${to}) ${paper.opening}` : paper.opening
    const marked = `(ลับ) ${title.slice(0, 200).trim()} เรื่องที่ ${reference}`
    // The step stores its document, and `drifted` compares the facts of that document with the docket.
    const facts = {
      เรื่อง: title,
      ถึง: to ?? null,
      อ้างถึง: references ?? null,
      สิ่งที่ส่งมาด้วย: enclosed ?? null,
      สำเนาส่ง: copies ?? null,
    }
    const request = {unitId, unitName: office, title: marked, amount: null, facts: {...facts, ข้อกฎหมาย: undefined}}
    if (form === 'order') return {...request, ...buildOrderCoveringMemo(step.kind, unitId, paper)}
    const document = paper.forSigner
      ? {opening: paper.forSigner, blocks: [headingBlock('คำสั่งที่เสนอให้ลงนาม'), textBlock(opening), ...blocks], closing}
      : {opening, blocks, closing, ...(urgency && {urgency})}
    return {...request, document, ...(form === 'letter' && {covers: 'ร่างหนังสือ'})}
  },
  secrecy: 'ลับ',
  printed: issuedStepDocumentTemplate,
  async memorandumNumber(db, id) {
    const step = await docketStepById(db, id)
    return step && parseStoredStepDocument(step)?.form === 'memo' ? step.letter : null
  },
  toSign: buildStepSigningCopy,
  // The signature cannot predate the date for which the step was validated. An earlier signature must be entered
  // through the docket's form for steps signed on paper.
  earliestDay: async (db, id) => (await docketStepById(db, id))?.onDay,
  stake: determinePaperStepSafeguards,
  async parents(db, id) {
    const step = await docketStepById(db, id)
    return step ? [{subject: docketSubject, id: step.docketId}] : []
  },
  async drifted(deps, db, {subjectId}, on) {
    const row = await docketStepById(db, subjectId)
    const kind = row && findDocketStepKind(row.kind)
    if (!kind || row.state !== 'proposed') return []
    const dossier = await loadDossier(db, await docketById(db, row.docketId))
    const who = dossier.accused.find(({id}) => id === row.accusedId) ?? null
    const at = {...dossier, who, today: deps.clock.today(), deps, db, ability: await deps.abilityOf(anonymousActor, db)}
    const obstacles = await listSigningObstacles(at, row, on)
    if (obstacles.length > 0) return obstacles
    return [
      ...((await kind.outdated?.(at, getStepAsSignedOn(at, row, on))) ?? []),
      ...(await changedFacts(at, kind, row)),
    ]
  },
  async propose(tx, deps, id) {
    const {docketId, kind, accusedId, typed} = await docketSteps.locked(tx, id, null)
    const again = await recordOrSubmitDocketStep(tx, deps, {
      docketId,
      kind,
      accusedId,
      body: {...readJson(typed ?? '{}'), replaces: id},
    })
    return (await docketStepById(tx.db, again))?.decisionId ?? ''
  },
  ended: handleApprovalEnded,
  correctSigner: correctStepSigner,
}

const getStepAsSignedOn = ({proposed}: DocketStepContext, {id}: DocketStepTable, onDay: Day) =>
  ({...proposed.find((each) => each.id === id), onDay}) as DocketStep

/** Lists the legal or procedural obstacles to signing a proposed step. A signature cannot override them. */
async function listSigningObstacles(at: DocketStepContext, row: DocketStepTable, on: Day): Promise<Message[]> {
  const kind = findDocketStepKind(row.kind)
  if ((row.accusedId !== null && !at.who) || !kind?.when(at)) return [{key: 'docket.problem.overtaken'}]
  const problems = (await kind.problems?.(at, getStepAsSignedOn(at, row, on))) ?? []
  return [...problems.map(({message}) => message), ...(await listDisclosures(at, kind, row))]
}

/**
 * Checks a proposed step's texts again. Since they were typed, a witness may have been heard, a complaint merged or a
 * complainant's name corrected. The document may also use a default wording from another case.
 */
async function listDisclosures(at: DocketStepContext, kind: StepKind, row: DocketStepTable): Promise<Message[]> {
  const answers = readJson<Record<string, unknown>>(row.typed ?? '{}') as Record<string, string | string[]>
  const paper = parseStoredStepDocument(row)
  const shipped = row.paper ? collectDocumentTexts(restoreDefaultWording(row.paper)) : []
  const isHanded = kind.handed === true || (row.kind === 'grounds-decided' && paper?.form === 'order')
  const printed = paper && (isHanded || paper.form === 'letter') ? collectDocumentTexts(paper) : []
  const wording = printed.filter((text) => !shipped.includes(text)).join('\n')
  const [witness] = validateWitnessAnonymity(at, {...selectTextsForAccused(kind, answers), wording}, true)
  if (witness) return [witness.message]
  const head = Object.values(await loadStepLetterChanges(at.db, row.id))
  const outgoing = await restoreOutgoingTexts(kind, at, answers, paper ?? null)
  const texts = {...outgoing.texts, wording: [wording, ...head].join('|')}
  const detect = await createSecretComplainantDetector(at)
  return detect({...outgoing, texts})
    .slice(0, 1)
    .map(({message}) => message)
}

/**
 * Rebuilds a stored document with Mukda's default wording, for comparison with a freshly generated one. Otherwise the
 * office's own edits to the wording would look like changes in the case's data.
 */
function restoreDefaultWording(stored: string): StepDocument {
  const paper = readStepDocument(stored)
  return paper.wording ? {...paper, ...buildBodyFromStandardWording(paper.wording).document} : paper
}

/**
 * Rebuilds a proposed step's document from its original form input and the docket's current data, and lists the facts
 * that differ.
 */
async function changedFacts(now: DocketStepContext, kind: StepKind, row: DocketStepTable): Promise<Message[]> {
  if (!row.typed || !row.paper) return []
  const proposed = now.proposed.filter(({id}) => id !== row.id)
  const at = {...now, proposed, today: row.onDay, who: kind.about === 'docket' ? null : now.who}
  const stored = restoreDefaultWording(row.paper)
  // Clear the order number before validating the saved form input again. The number is now in use by this very step, so
  // it would be rejected as a duplicate. The names in the text are not in question here.
  const body = {...readJson(row.typed), ...allNamesConfirmed, ...(kind.isOrder && {letter: ''})}
  try {
    const {paper} = (await parseStepForm(kind, at, body, [])).step
    return paper ? compareStepDocuments(at, stored, paper) : []
  } catch (error) {
    // Input that no longer validates, such as the name of someone since renamed, must not block the signature.
    if (error instanceof Refusal) return []
    throw error
  }
}

/**
 * Handles the end of a step's approval request: completes the step if approved, and otherwise marks it as returned.
 * @throws Refusal conflict if the step is no longer possible, in which case it can only be returned.
 */
async function handleApprovalEnded(
  tx: Tx,
  id: string,
  {state, on, words: text, signatureId = null}: ApprovalResult,
  deps: Deps,
): Promise<void> {
  const dossier = await lockDocket(tx, (await docketStepById(tx.db, id))?.docketId ?? '')
  const {id: docketId, unitId} = dossier.docket
  const row = await docketSteps.locked(tx, id, null)
  await invalidateAllAbilities(tx)
  if (state !== 'approved') {
    await docketSteps.change(tx, row, {state: 'returned', withdrawnReason: text}, 'step-returned', {unitId})
    await releaseExternalDocumentNumber(tx, docketStepSubject, id)
    await refreshDocketState(tx, docketId)
    return
  }
  const at = buildStepContext(tx, deps, dossier, row.accusedId)
  const signature = await loadSignatureLines(tx.db, signatureId)
  if (await isSignerBarred(at, signature?.[0] ?? '')) throw conflict('docket.problem.signerBarred')
  const [obstacle] = await listSigningObstacles(at, row, on)
  if (obstacle) throw new Refusal('conflict', obstacle)
  const signed = {state: 'done', place: getNextStepSequence(dossier), onDay: on, signatureId} as const
  await docketSteps.change(tx, row, signed, 'step-signed', {unitId})
  await applyStepEffects(tx, {...at, ...(await refreshDocketState(tx, docketId))}, id)
}

/**
 * Checks the corrected signer of a step, and names that person in the order that the step entered in the register.
 * @throws Refusal conflict if that person is barred from the docket
 */
async function correctStepSigner(tx: Tx, id: string, {to: {lines}}: SignerCorrection, deps: Deps): Promise<void> {
  const dossier = await lockDocket(tx, (await docketStepById(tx.db, id))?.docketId ?? '')
  const row = await docketSteps.locked(tx, id, null)
  if (await isSignerBarred(buildStepContext(tx, deps, dossier, row.accusedId), lines[0] ?? ''))
    throw conflict('docket.problem.signerBarred')
  const {orderId} = readJson<{orderId?: string | null}>(row.details ?? '{}')
  if (orderId) await correctDisciplinaryOrderSigner(tx, orderId, lines)
}
