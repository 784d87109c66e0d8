// Two panels that connect disciplinary cases with the provincial civil service sub-commission (อ.ก.พ.). On a case's
// page, one shows the progress of what was referred to the sub-commission. On an agenda item's page, the other links to
// the accused's case documents.

import {can, type Reader} from '#core'
import {
  findItemOfPendingMeeting,
  listMatterRecipients,
  listOfferedMatters,
  type MatterProposedForAgenda,
} from '#modules/committee'
import type {Day} from '#thai'
import type {PanelLoader} from '#web'
import {loadDossier} from '../docket/docket.store.ts'
import {docketStepPath, docketStepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {isBarredFromDocket} from '../docket/guard.ts'
import {docketPeopleFormPath} from '../docket/people/people.ts'
import type {DocketSection} from '../docket/section.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {findUnconfirmedAccounts, listMembersAwaitingConfirmation, memberAccountConfirmationForm} from './admission.ts'
import {findDocketUnlessExcluded} from './item-file.store.ts'
import {caseBundlePath, findCommitteeAnswerStep, getSubcommitteeAnswer} from './resolution.ts'

/** Returns true if the proposed agenda item is waiting, but no secretary is allowed to see it. */
export const isProposalHiddenFromAllSecretaries = async (
  of: {db: Reader; today: Day},
  dossier: Dossier,
  matter: MatterProposedForAgenda,
) =>
  matter.offer.state === 'waiting' &&
  (await listMatterRecipients(of, matter)).every((person) => !person.keeps || isBarredFromDocket(dossier, person))

function getMatterStatus(matter: MatterProposedForAgenda): string {
  const item = matter.items.at(-1)
  const waiting = item?.state === 'deferred' ? 'deferred' : item?.meetingState === 'draft' ? 'placed' : 'called'
  return getSubcommitteeAnswer(matter)?.outcome ?? (item ? waiting : 'offered')
}

export const subcommitteeStatusSection: DocketSection = async ({deps: {db, clock}, caller, opened, t}) => {
  const sent = opened.accused.flatMap((who) => {
    const step = listStepsIncludingEarlierProceedings({...opened, who}, 'sent-to-committee').at(-1)
    return step?.details.to === 'province' ? [{who, step}] : []
  })
  const ids = sent.map(({step}) => step.id)
  const rows = []
  for (const matter of await listOfferedMatters(db, docketStepSubject, ids)) {
    const {who, step} = sent[ids.indexOf(matter.offer.subjectId)] as (typeof sent)[number]
    const item = matter.items.at(-1)
    const matterStatus = getMatterStatus(matter)
    const whose = {...opened, who}
    const isRead = listStepsIncludingEarlierProceedings(whose, 'resolved').some(
      ({details}) => details.resolutionId === item?.resolutionId,
    )
    const unattended = await isProposalHiddenFromAllSecretaries({db, today: clock.today()}, opened, matter)
    const warning = unattended
      ? 'unattended'
      : isRead && findCommitteeAnswerStep(whose, step)?.details.late
        ? 'correctedLate'
        : null
    const waiting = await listMembersAwaitingConfirmation({db, today: clock.today()}, opened, matter)
    rows.push({
      name: who.name,
      standing: matterStatus,
      label: t(`verdict.outcome.${matterStatus}`),
      meeting: item ? t('verdict.meeting', {number: item.number, year: item.year, day: item.heldOn}) : null,
      href:
        item && can(caller.ability, 'read', 'AgendaItem', item) ? `/meetings/${item.meetingId}/items/${item.id}` : null,
      warning: warning && t(`verdict.${warning}`),
      admissions: waiting.map(({id, name}) => ({
        text: t('verdict.toAdmit', {name}),
        href: opened.allowed.assign ? docketPeopleFormPath(memberAccountConfirmationForm, opened.docket.id, id) : null,
      })),
      place: unattended && opened.allowed.edit ? `${docketStepPath(opened.docket.id, step.id)}/placing` : null,
    })
  }
  return rows.length === 0 ? null : {view: 'integrity/resolution/_standing', model: {rows}}
}

export const caseBundlePanels: PanelLoader = async ({db, clock}, {ability, actor}, {id}) => {
  const item = await findItemOfPendingMeeting(db, ability, docketStepSubject, id, clock.today())
  const docket = item && (await findDocketUnlessExcluded(db, ability, item.sourceId ?? ''))
  if (!docket) return []
  const [unconfirmed] = await findUnconfirmedAccounts(db, await loadDossier(db, docket), [actor.accountId ?? ''])
  return [{view: 'integrity/resolution/_file', model: {href: unconfirmed ? null : caseBundlePath(id)}}]
}
