// Synchronises a docket with its matters before the provincial sub-commission (อ.ก.พ.), in the transaction that changes
// either side.

import type {Deps, Tx} from '#core'
import {addParties, type Matter, mattersOf, peopleReached, type Reached, takeBack} from '#modules/committee'
import {renewAbilities} from '#services/accounts'
import {bars, steps} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {addBar, concernsOf, guard, isBarred, isSame, stops} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {ever, last, stateOf} from '../docket/standing.ts'
import type {BarTable} from '../docket/tables.ts'
import {stepContext, writeStep} from '../step/step-write.ts'
import {answerIn, answerTo} from './resolution.ts'

export async function syncResolutions(tx: Tx, deps: Deps, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    const sent = ever({...(await lockDocket(tx, id)), who: null}, 'sent-to-committee')
    for (const step of sent) {
      const matter = async () => (await mattersOf(tx.db, stepSubject, [step.id]))[0] as Matter
      if (!(await matter())) continue
      await takeBackIfOver(tx, step, await matter())
      await noteAnswer(tx, deps, step, await matter())
      await barConcerned(tx, id, await matter())
      await barWhoLeft(tx, id, await matter())
    }
  }
  await renewAbilities(tx)
  await tx.flush()
}

async function whoseOf(tx: Tx, {docketId, accusedId}: Step) {
  const dossier = await lockDocket(tx, docketId)
  return {...dossier, who: {id: accusedId ?? ''}}
}

/**
 * Withdraws a matter from the sub-commission if the case no longer awaits it: the accused died or was entered in error,
 * or a withdrawn matter reappeared on a later agenda.
 */
async function takeBackIfOver(tx: Tx, sent: Step, matter: Matter): Promise<void> {
  const whose = await whoseOf(tx, sent)
  const isAccused = whose.accused.some(({id}) => id === sent.accusedId)
  const waits = isAccused && stateOf(whose) === 'before-committee' && last(whose, 'sent-to-committee')?.id === sent.id
  if (!waits) await takeBack(tx, matter)
}

/**
 * Records the sub-commission's answer in the docket. If the resolution is corrected before the penalty order, the
 * officer must record guilt and penalty again; after the order, the correction is only noted.
 */
async function noteAnswer(tx: Tx, deps: Deps, sent: Step, matter: Matter): Promise<void> {
  const whose = await whoseOf(tx, sent)
  const answer = answerIn(matter)
  const known = answerTo(whose, sent)
  if (!answer) return
  // Steps from earlier releases store only the bare text of a defeated motion, so that text also counts as unchanged.
  const item = matter.items.at(-1)
  const isSameText = known?.words === answer.words || (!item?.instead && known?.words === item?.text)
  if (known?.details.outcome === answer.outcome && known.letter === answer.letter && isSameText) return
  const at = stepContext(tx, deps, whose, sent.accusedId)
  if (!at.who) return
  const isOpen = (known ? ['report', 'before-committee', 'resolved'] : ['before-committee']).includes(stateOf(whose))
  const late = !isOpen || last(whose, 'sent-to-committee')?.id !== sent.id
  const read = last(whose, 'resolved')
  if (read && !late) {
    const withdrawn = {state: 'withdrawn', withdrawnReason: 'เลขานุการแก้ไขบันทึกมติของที่ประชุม'} as const
    await steps.change(tx, await steps.locked(tx, read.id, null), withdrawn, 'step-withdrawn', {
      unitId: whose.docket.unitId,
    })
  }
  const {outcome, resolutionId, letter, words: text, onDay} = answer
  const summary = [
    {label: `verdict.${known ? 'corrected' : 'outcomeLabel'}`, value: {key: `verdict.outcome.${outcome}`}},
  ]
  const details = {sentStepId: sent.id, outcome, resolutionId, late}
  await writeStep(tx, at, {
    kind: 'committee-answered',
    details,
    said: summary,
    letter,
    words: text,
    onDay: onDay ?? tx.today,
  })
}

async function barAll(tx: Tx, dossier: Dossier, people: [Reached, BarTable['why']][]): Promise<void> {
  const fresh = people.filter(
    ([person], at) =>
      (person.accountId ?? person.officialId) !== null &&
      !dossier.bars.some((bar) => stops(bar, person)) &&
      !people.slice(0, at).some(([other]) => isSame(other, person)),
  )
  for (const [person, why] of fresh) await addBar(tx, dossier.docket, person, why)
  if (fresh.length > 0) await guard(tx, dossier.docket.id)
}

/**
 * Excludes from the docket the members and secretaries who are involved in the case, and recuses them from its agenda
 * item.
 */
async function barConcerned(tx: Tx, id: string, matter: Matter): Promise<void> {
  const people = await peopleReached(tx, matter)
  await readmit(tx, await lockDocket(tx, id), people)
  const dossier = await lockDocket(tx, id)
  const whys = await concernsOf(tx, dossier, people)
  const concerned = people.flatMap((person, at): [Reached, BarTable['why']][] => (whys[at] ? [[person, whys[at]]] : []))
  await barAll(tx, dossier, concerned)
  // Relatives of the accused are left to the meeting, which detects them itself and records kinship as the ground.
  const byKinship = await concernsOf(tx, {...dossier, bars: []}, people)
  const others = people.filter(
    ({out, back}, at) => whys[at] && out === null && (byKinship[at] !== 'kin' || back.length > 0),
  )
  await addParties(tx, matter, [...dossier.accused, ...others])
}

/**
 * Lifts the exclusions caused by a recusal that has since been revoked. An exclusion is matched to its recusal by
 * timestamp.
 */
async function readmit(tx: Tx, {bars: all, docket}: Dossier, people: readonly Reached[]): Promise<void> {
  for (const bar of all.filter(({why, liftedReason}) => why === 'recused' && liftedReason === null))
    if (people.some((one) => isSame(one, bar) && one.out === null && one.back.includes(bar.recordedAt)))
      await bars.change(tx, bar, {liftedReason: 'ที่ประชุมให้กลับเข้าร่วมพิจารณา'}, 'unbarred', {unitId: docket.unitId})
}

/**
 * Excludes recused members from the docket, so that they cannot reach it through another role, unless the case manager
 * has readmitted them.
 */
async function barWhoLeft(tx: Tx, id: string, matter: Matter): Promise<void> {
  const dossier = await lockDocket(tx, id)
  const wasLetBack = (person: Reached) =>
    dossier.bars.some(
      (bar) => isSame(bar, person) && bar.recordedAt >= (person.out ?? '') && !person.back.includes(bar.recordedAt),
    )
  const left = (await peopleReached(tx, matter)).filter(
    (person) => person.out !== null && !isBarred(dossier, person) && !wasLetBack(person),
  )
  await barAll(
    tx,
    dossier,
    left.map((person) => [person, 'recused']),
  )
}
