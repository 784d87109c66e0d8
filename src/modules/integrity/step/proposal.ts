// A step that needs a signature goes up as any other paper does.

import type {Deps, Tx} from '#core'
import {conflict, Refusal} from '#lib'
import {renewAbilities} from '#services/accounts'
import {type ApprovalKind, type Ended, heading, text} from '#services/approvals'
import {freeOutsideNumber} from '#services/registers'
import {docketById, stepById, steps} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {lockDocket, restand} from '../docket/lock.ts'
import {kindOf} from '../kinds.ts'
import {isSignerBarred} from '../power/commander.ts'
import {coveringMemo} from './covering-memo.ts'
import {type ArchivedDocument, stepTemplate, stepToSign} from './paper.ts'
import {stepStake} from './signer.ts'
import {follow} from './step.actions.ts'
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
    const {form, to, title, office, blocks, closing, ...paper} = JSON.parse(step.paper) as ArchivedDocument
    const opening = form === 'letter' ? `(หนังสือถึง ${to}) ${paper.opening}` : paper.opening
    const marked = `(ลับ) ${title.slice(0, 200).trim()} เรื่องที่ ${reference}`
    const request = {unitId, unitName: office, title: marked, amount: null}
    // an order that went up without a memorandum is drawn as it was then, so that it can still be signed
    if (form === 'order' && (frozen === undefined || 'memo' in frozen))
      return {...request, names: {memo: ''}, document: coveringMemo({...paper, title, blocks, closing})}
    const document = paper.forSigner
      ? {opening: paper.forSigner, blocks: [heading('คำสั่งที่เสนอให้ลงนาม'), text(opening), ...blocks], closing}
      : {opening, blocks, closing}
    return {...request, document}
  },
  secrecy: 'ลับ',
  printed: stepTemplate,
  toSign: stepToSign,
  stake: stepStake,
  ended,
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
  const kind = kindOf(row.kind)
  const at = stepContext(tx, deps, dossier, row.accusedId)
  const step = {...dossier.proposed.find((each) => each.id === id), onDay: on} as Step
  if ((row.accusedId !== null && !at.who) || !kind?.when(at)) throw conflict('docket.problem.overtaken')
  if (await isSignerBarred(at, signature?.[0] ?? '')) throw conflict('docket.problem.signerBarred')
  const [problem] = (await kind.problems?.(at, step)) ?? []
  if (problem) throw new Refusal('conflict', problem.message)
  const signed = {state: 'done', place: nextPlace(dossier), onDay: on, signature: JSON.stringify(signature)} as const
  await steps.change(tx, row, signed, 'step-signed', {unitId})
  await follow(tx, {...at, ...(await restand(tx, docketId))}, id)
}
