// A step that needs a signature goes up as any other paper does.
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
    // an order that went up without a memorandum is drawn as it was then, so that it can still be signed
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
  // The step was validated for its own day. An earlier step is recorded with the docket's form for signed papers.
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

/** What the law or the course of the case puts in its way. No signature overcomes that. */
async function obstaclesTo(at: At, row: StepTable, on: Day): Promise<Message[]> {
  const kind = kindOf(row.kind)
  if ((row.accusedId !== null && !at.who) || !kind?.when(at)) return [{key: 'docket.problem.overtaken'}]
  return ((await kind.problems?.(at, signedOn(at, row, on))) ?? []).map(({message}) => message)
}

/** Returns a stored paper without the office's rewording, which is no difference from the records. */
function inShippedWording(stored: string): StepDocument {
  const paper = readStepDocument(stored)
  if (paper.wording) return {...paper, ...shippedBody(paper.wording).document}
  // Papers of earlier releases have dots where they cite an order without a number.
  return readStepDocument(stored.replace(/ ที่ \.{20}(?= ลงวันที่)/g, ''))
}

/** How its paper would read if the same form had been sent on its day with what the docket holds now. */
async function changedFacts(now: At, kind: StepKind, row: StepTable): Promise<Message[]> {
  if (!row.typed || !row.paper) return []
  const proposed = now.proposed.filter(({id}) => id !== row.id)
  const at = {...now, proposed, today: row.onDay, who: kind.about === 'docket' ? null : now.who}
  const stored = inShippedWording(row.paper)
  // its own number is taken by now
  const body = {...readJson(row.typed), ...(kind.isOrder && {letter: ''})}
  try {
    const {paper} = (await readStep(kind, {...at, proposedText: JSON.stringify(stored)}, body, [])).step
    return paper ? changedLines(stored, paper) : []
  } catch (error) {
    // such as a typed name whose bearer was renamed, which holds nothing up
    if (error instanceof Refusal) return []
    throw error
  }
}

/** @throws Refusal conflict: what was proposed is not possible any more, so it can only be sent back */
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
