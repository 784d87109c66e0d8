// Defines the approval request for a docket step that needs a signature, so that it follows the ordinary approval
// workflow.
import {type Deps, nobody, type Tx} from '#core'
import {conflict, type Message, Refusal, readJson} from '#lib'
import {renewAbilities} from '#services/accounts'
import {type ApprovalKind, changedLines, type Ended, heading, text} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {freeOutsideNumber} from '#services/registers'
import type {Day} from '#thai'
import {docketById, dossierOf, stepById, steps} from '../docket/docket.store.ts'
import {docketSubject, stepSubject} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {lockDocket, restand} from '../docket/lock.ts'
import type {StepTable} from '../docket/tables.ts'
import {kindOf} from '../kinds.ts'
import {isSignerBarred} from '../power/commander.ts'
import {type ArchivedDocument, stepTemplate, stepToSign} from './paper.ts'
import {stepStake} from './signer.ts'
import {follow, takeStep} from './step.actions.ts'
import {type At, readStepDocument, type StepDocument, type StepKind} from './step.ts'
import {readStep} from './step-form.ts'
import {coveringMemo, storedPaper} from './step-wording.ts'
import {nextPlace, stepContext} from './step-write.ts'

export const proposedStep: ApprovalKind = {
  label: 'docket.matter',
  subject: stepSubject,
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
  async draw(db, id, frozen) {
    const step = await stepById(db, id)
    if (!step?.paper) return null
    const {unitId, reference} = await docketById(db, step.docketId)
    const paper = readStepDocument(step.paper) as ArchivedDocument
    const {form, to, title, office, blocks, closing, urgency} = paper
    const opening = form === 'letter' ? `(หนังสือถึง ${to}) ${paper.opening}` : paper.opening
    const marked = `(ลับ) ${title.slice(0, 200).trim()} เรื่องที่ ${reference}`
    const request = {unitId, unitName: office, title: marked, amount: null}
    // An order that was submitted without a covering memorandum is still rendered without one, so that it can still be
    // signed.
    if (form === 'order' && (frozen === undefined || 'memo' in frozen))
      return {...request, names: {memo: ''}, ...coveringMemo(step.kind, unitId, paper)}
    const document = paper.forSigner
      ? {opening: paper.forSigner, blocks: [heading('คำสั่งที่เสนอให้ลงนาม'), text(opening), ...blocks], closing}
      : {opening, blocks, closing, ...(urgency && {urgency})}
    return {...request, document, ...(form === 'letter' && {covers: 'ร่างหนังสือ'})}
  },
  secrecy: 'ลับ',
  printed: stepTemplate,
  async memorandumNumber(db, id) {
    const step = await stepById(db, id)
    return step && storedPaper(step)?.form === 'memo' ? step.letter : null
  },
  toSign: stepToSign,
  // The signature cannot predate the date for which the step was validated. An earlier signature must be entered
  // through the docket's form for steps signed on paper.
  earliestDay: async (db, id) => (await stepById(db, id))?.onDay,
  stake: stepStake,
  async parents(db, id) {
    const step = await stepById(db, id)
    return step ? [{subject: docketSubject, id: step.docketId}] : []
  },
  async drifted(deps, db, {subjectId}, on) {
    const row = await stepById(db, subjectId)
    const kind = row && kindOf(row.kind)
    if (!kind || row.state !== 'proposed') return []
    const dossier = await dossierOf(db, await docketById(db, row.docketId))
    const who = dossier.accused.find(({id}) => id === row.accusedId) ?? null
    const at = {...dossier, who, today: deps.clock.today(), deps, db, ability: await deps.abilityOf(nobody, db)}
    const obstacles = await obstaclesTo(at, row, on)
    if (obstacles.length > 0) return obstacles
    return [...((await kind.outdated?.(at, signedOn(at, row, on))) ?? []), ...(await changedFacts(at, kind, row))]
  },
  async propose(tx, deps, id) {
    const {docketId, kind, accusedId, typed} = await steps.locked(tx, id, null)
    const again = await takeStep(tx, deps, {
      docketId,
      kind,
      accusedId,
      body: {...readJson(typed ?? '{}'), replaces: id},
    })
    return (await stepById(tx.db, again))?.decisionId ?? ''
  },
  ended,
}

const signedOn = ({proposed}: At, {id}: StepTable, onDay: Day) =>
  ({...proposed.find((each) => each.id === id), onDay}) as Step

/** Lists the legal or procedural obstacles to signing a proposed step. A signature cannot override them. */
async function obstaclesTo(at: At, row: StepTable, on: Day): Promise<Message[]> {
  const kind = kindOf(row.kind)
  if ((row.accusedId !== null && !at.who) || !kind?.when(at)) return [{key: 'docket.problem.overtaken'}]
  return ((await kind.problems?.(at, signedOn(at, row, on))) ?? []).map(({message}) => message)
}

/**
 * Returns a stored document in its default wording, so that the office's rewording is not mistaken for a change in the
 * records.
 */
function inShippedWording(stored: string): StepDocument {
  const paper = readStepDocument(stored)
  if (paper.wording) return {...paper, ...shippedBody(paper.wording).document}
  // Documents from earlier releases have a dotted blank where they cite an unnumbered order. Remove it for the
  // comparison.
  return readStepDocument(stored.replace(/ ที่ \.{20}(?= ลงวันที่)/g, ''))
}

/**
 * Rebuilds a proposed step's document from its original form input and the docket's current data, and lists the lines
 * that differ.
 */
async function changedFacts(now: At, kind: StepKind, row: StepTable): Promise<Message[]> {
  if (!row.typed || !row.paper) return []
  const proposed = now.proposed.filter(({id}) => id !== row.id)
  const at = {...now, proposed, today: row.onDay, who: kind.about === 'docket' ? null : now.who}
  const stored = inShippedWording(row.paper)
  // Clear the order number, because the step itself has since taken it and validation would reject it as a duplicate.
  const body = {...readJson(row.typed), ...(kind.isOrder && {letter: ''})}
  try {
    const {paper} = (await readStep(kind, {...at, proposedText: JSON.stringify(stored)}, body, [])).step
    return paper ? changedLines(stored, paper) : []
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
async function ended(tx: Tx, id: string, {state, on, words: text, signature}: Ended, deps: Deps): Promise<void> {
  const dossier = await lockDocket(tx, (await stepById(tx.db, id))?.docketId ?? '')
  const {id: docketId, unitId} = dossier.docket
  const row = await steps.locked(tx, id, null)
  await renewAbilities(tx)
  if (state !== 'approved') {
    await steps.change(tx, row, {state: 'returned', withdrawnReason: text}, 'step-returned', {unitId})
    await freeOutsideNumber(tx, stepSubject, id)
    await restand(tx, docketId)
    return
  }
  const at = stepContext(tx, deps, dossier, row.accusedId)
  if (await isSignerBarred(at, signature?.[0] ?? '')) throw conflict('docket.problem.signerBarred')
  const [obstacle] = await obstaclesTo(at, row, on)
  if (obstacle) throw new Refusal('conflict', obstacle)
  const signed = {state: 'done', place: nextPlace(dossier), onDay: on, signature: JSON.stringify(signature)} as const
  await steps.change(tx, row, signed, 'step-signed', {unitId})
  await follow(tx, {...at, ...(await restand(tx, docketId))}, id)
}
