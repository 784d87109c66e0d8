// Keeps a disciplinary docket in sync with its agenda items at the provincial civil service subcommittee (อ.ก.พ.). For
// example, the subcommittee's decision is recorded on the docket. This runs in the same transaction as the change to
// the docket or agenda item.

import type {Deps, Tx} from '#core'
import {
  addMatterParties,
  type CommitteePersonWithCaseAccess,
  listMatterRecipients,
  listOfferedMatters,
  type MatterProposedForAgenda,
  withdrawOfferedMatter,
} from '#modules/committee'
import {invalidateAllAbilities} from '#services/accounts'
import {docketAccessBarWriter, docketSteps} from '../docket/docket.store.ts'
import {docketStepSubject} from '../docket/docket.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {
  addDocketAccessBar,
  isBarredFromDocket,
  isBlockedByDocketAccessBar,
  isSameDocketPerson,
  loadDocketExclusionReasons,
  refreshDocketAccess,
} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {deriveProceedingsState, findLastStep, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {DocketAccessBarTable} from '../docket/tables.ts'
import {buildStepContext, writeStep} from '../step/step-write.ts'
import {findCommitteeAnswerStep, getSubcommitteeAnswer} from './resolution.ts'

export async function syncResolutions(tx: Tx, deps: Deps, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    const sent = listStepsIncludingEarlierProceedings({...(await lockDocket(tx, id)), who: null}, 'sent-to-committee')
    for (const step of sent) {
      const matter = async () =>
        (await listOfferedMatters(tx.db, docketStepSubject, [step.id]))[0] as MatterProposedForAgenda
      if (!(await matter())) continue
      await withdrawObsoleteMatter(tx, step, await matter())
      await recordCommitteeAnswer(tx, deps, step, await matter())
      await excludeInvolvedMembers(tx, id, await matter())
      await excludeRecusedMembers(tx, id, await matter())
    }
  }
  await invalidateAllAbilities(tx)
  await tx.flush()
}

async function lockCaseOfStep(tx: Tx, {docketId, accusedId}: DocketStep) {
  const dossier = await lockDocket(tx, docketId)
  return {...dossier, who: {id: accusedId ?? ''}}
}

/**
 * Withdraws a disciplinary case from the sub-commission's agenda if no decision is needed any more. That is so if the
 * accused died or was entered in error, or if an already withdrawn item was carried over to a later meeting.
 */
async function withdrawObsoleteMatter(tx: Tx, sent: DocketStep, matter: MatterProposedForAgenda): Promise<void> {
  const whose = await lockCaseOfStep(tx, sent)
  const isAccused = whose.accused.some(({id}) => id === sent.accusedId)
  const waits =
    isAccused &&
    deriveProceedingsState(whose) === 'before-committee' &&
    findLastStep(whose, 'sent-to-committee')?.id === sent.id
  if (!waits) await withdrawOfferedMatter(tx, matter)
}

/**
 * Copies the civil service sub-commission's resolution on a disciplinary case into the docket. If the resolution is
 * corrected before the penalty is ordered, the officer must record guilt and penalty again. A correction after the
 * penalty order is only noted.
 */
async function recordCommitteeAnswer(
  tx: Tx,
  deps: Deps,
  sent: DocketStep,
  matter: MatterProposedForAgenda,
): Promise<void> {
  const whose = await lockCaseOfStep(tx, sent)
  const answer = getSubcommitteeAnswer(matter)
  const known = findCommitteeAnswerStep(whose, sent)
  if (!answer) return
  // Stop if the committee's decision is already recorded in the docket. For a defeated motion, earlier releases
  // recorded only the text of the motion, so that text also counts as a match.
  const item = matter.items.at(-1)
  const isSameText = known?.words === answer.words || (!item?.instead && known?.words === item?.text)
  if (known?.details.outcome === answer.outcome && known.letter === answer.letter && isSameText) return
  const at = buildStepContext(tx, deps, whose, sent.accusedId)
  if (!at.who) return
  const isOpen = (known ? ['report', 'before-committee', 'resolved'] : ['before-committee']).includes(
    deriveProceedingsState(whose),
  )
  const late = !isOpen || findLastStep(whose, 'sent-to-committee')?.id !== sent.id
  const read = findLastStep(whose, 'resolved')
  if (read && !late) {
    const withdrawn = {state: 'withdrawn', withdrawnReason: 'เลขานุการแก้ไขบันทึกมติของที่ประชุม'} as const
    await docketSteps.change(tx, await docketSteps.locked(tx, read.id, null), withdrawn, 'step-withdrawn', {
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

async function excludePeople(
  tx: Tx,
  dossier: Dossier,
  people: [CommitteePersonWithCaseAccess, DocketAccessBarTable['why']][],
): Promise<void> {
  const fresh = people.filter(
    ([person], at) =>
      (person.accountId ?? person.officialId) !== null &&
      !dossier.bars.some((bar) => isBlockedByDocketAccessBar(bar, person)) &&
      !people.slice(0, at).some(([other]) => isSameDocketPerson(other, person)),
  )
  for (const [person, why] of fresh) await addDocketAccessBar(tx, dossier.docket, person, why)
  if (fresh.length > 0) await refreshDocketAccess(tx, dossier.docket.id)
}

/**
 * Excludes from the docket the members and secretaries who are involved in the case, and recuses them from its agenda
 * item.
 */
async function excludeInvolvedMembers(tx: Tx, id: string, matter: MatterProposedForAgenda): Promise<void> {
  const people = await listMatterRecipients(tx, matter)
  await liftRevokedRecusals(tx, await lockDocket(tx, id), people)
  const dossier = await lockDocket(tx, id)
  const whys = await loadDocketExclusionReasons(tx, dossier, people)
  const concerned = people.flatMap((person, at): [CommitteePersonWithCaseAccess, DocketAccessBarTable['why']][] =>
    whys[at] ? [[person, whys[at]]] : [],
  )
  await excludePeople(tx, dossier, concerned)
  // Do not recuse the accused's relatives here. The committee meeting code detects relatives itself, and records
  // kinship as the reason for their recusal.
  const byKinship = await loadDocketExclusionReasons(tx, {...dossier, bars: []}, people)
  const others = people.filter(
    ({out, back}, at) => whys[at] && out === null && (byKinship[at] !== 'kin' || back.length > 0),
  )
  await addMatterParties(tx, matter, [...dossier.accused, ...others])
}

/**
 * A member who is recused at a meeting also loses access to the disciplinary case. This restores the access if the
 * recusal was later revoked. The access restriction is matched to its recusal by timestamp.
 */
async function liftRevokedRecusals(
  tx: Tx,
  {bars: all, docket}: Dossier,
  people: readonly CommitteePersonWithCaseAccess[],
): Promise<void> {
  for (const bar of all.filter(({why, liftedReason}) => why === 'recused' && liftedReason === null))
    if (people.some((one) => isSameDocketPerson(one, bar) && one.out === null && one.back.includes(bar.recordedAt)))
      await docketAccessBarWriter.change(tx, bar, {liftedReason: 'ที่ประชุมให้กลับเข้าร่วมพิจารณา'}, 'unbarred', {
        unitId: docket.unitId,
      })
}

/**
 * When a committee member is recused from a case at a meeting, also bars them from the case's docket. They could
 * otherwise still read it through another role. A member whose bar the case manager has already lifted is not barred
 * again.
 */
async function excludeRecusedMembers(tx: Tx, id: string, matter: MatterProposedForAgenda): Promise<void> {
  const dossier = await lockDocket(tx, id)
  const wasLetBack = (person: CommitteePersonWithCaseAccess) =>
    dossier.bars.some(
      (bar) =>
        isSameDocketPerson(bar, person) &&
        bar.recordedAt >= (person.out ?? '') &&
        !person.back.includes(bar.recordedAt),
    )
  const left = (await listMatterRecipients(tx, matter)).filter(
    (person) => person.out !== null && !isBarredFromDocket(dossier, person) && !wasLetBack(person),
  )
  await excludePeople(
    tx,
    dossier,
    left.map((person) => [person, 'recused']),
  )
}
