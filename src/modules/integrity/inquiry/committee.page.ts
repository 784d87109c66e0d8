// The docket panel that shows the investigators or the inquiry committee, and any faults that hold up the committee's
// work.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {InquiryMember} from '../docket/details.ts'
import {docketPath} from '../docket/docket.ts'
import {isBarredFromDocket, isSameDocketPerson} from '../docket/guard.ts'
import type {AuthorisedDossier} from '../docket/lock.ts'
import type {DocketSection} from '../docket/section.ts'
import {inquiryMemberToPersonReference} from './appointees.ts'
import {findOrderServedStep} from './informing.ts'
import {filterStepsByKind, listCurrentCommitteeFaults, listMemberObjections} from './members.ts'
import {findActiveInquiryCommittee, findLatestFactFinding, type InquiryCommittee} from './stage.ts'
import {formatInquiryMemberRole} from './wording.ts'

export const inquiryOrderReceiptPath = (docketId: string): string => `${docketPath(docketId)}/order-receipt`

type MemberStatus = 'working' | 'resting' | 'barred' | 'out'
const tones = {working: 'good', resting: 'attention', barred: 'attention', out: 'neutral'}

function buildMemberRow(
  opened: AuthorisedDossier,
  member: InquiryMember,
  all: InquiryMember[],
  state: MemberStatus,
  note: string | null,
  t: Translate,
) {
  const person = inquiryMemberToPersonReference(member)
  const shown = state === 'working' && isBarredFromDocket(opened, person) ? 'barred' : state
  const hasAccount = opened.duties.some((duty) => duty.accountId !== null && isSameDocketPerson(duty, person))
  const notes = [
    note,
    member.qualified && t('inquiry.panel.qualified'),
    shown === 'working' && !hasAccount && t('inquiry.panel.noAccount'),
  ]
  return {
    name: member.name,
    post: member.post,
    capacity: formatInquiryMemberRole(all, member, t),
    state: shown,
    badge: {tone: tones[shown], label: t(`inquiry.panel.state.${shown}`)},
    note: notes.filter(Boolean).join(' · ') || null,
  }
}

function describeRemovalReason(opened: AuthorisedDossier, {key}: InquiryMember, t: Translate): string | null {
  const out = filterStepsByKind(opened, 'member-out').find(({details}) => details.memberKey === key)
  return out ? t('inquiry.panel.outSince', {day: out.onDay, why: t(`inquiry.why.${out.details.why}`)}) : null
}

function committeeRows(opened: AuthorisedDossier, committee: InquiryCommittee, today: Day, t: Translate) {
  const named = filterStepsByKind(committee, 'inquiry-ordered', 'members-changed').at(-1)?.details.members ?? []
  const objections = listMemberObjections(opened, today)
  return named.map((member) => {
    const own = objections.filter(({step}) => step.details.memberKey === member.key)
    const open = own.find(({state}) => state === 'open')
    const ended = own.find(({state}) => state === 'upheld' || state === 'lapsed')
    if (committee.members.includes(member)) {
      const note = open ? t('inquiry.panel.restsUntil', {day: open.step.details.decideBy}) : null
      return buildMemberRow(opened, member, named, open ? 'resting' : 'working', note, t)
    }
    const why = t(ended?.state === 'upheld' ? 'inquiry.outcome.upheld' : 'inquiry.why.undecided')
    const note = ended?.endedOn
      ? t('inquiry.panel.outSince', {day: ended.endedOn, why})
      : describeRemovalReason(opened, member, t)
    return buildMemberRow(opened, member, named, 'out', note, t)
  })
}

function committeeModel(opened: AuthorisedDossier, committee: InquiryCommittee, today: Day, t: Translate) {
  const {serious, members, fewest = members.length} = committee.order.details
  const items = listCurrentCommitteeFaults(opened, today).map((fault) => ({
    text: t(`inquiry.problem.fault.${fault}`, {fewest}),
    href: null,
  }))
  const unserved = opened.allowed.edit ? committee.accused.filter((who) => !findOrderServedStep(committee, who)) : []
  return {
    title: t(`inquiry.panel.${serious ? 'serious' : 'minor'}`),
    faults: items.length > 0 ? {tone: 'attention', title: t('inquiry.panel.waits'), text: null, items} : null,
    members: committeeRows(opened, committee, today, t),
    receipts: unserved.map(({id, name}) => ({
      label: t('inquiry.panel.receipt', {name}),
      href: `${inquiryOrderReceiptPath(opened.docket.id)}?accused=${id}`,
    })),
  }
}

function buildInvestigatorsModel(opened: AuthorisedDossier, t: Translate) {
  const finding = findLatestFactFinding(opened)
  if (!finding?.open) return null
  const named = finding.order.details.members
  const members = named.map((member) =>
    buildMemberRow(
      opened,
      member,
      named,
      finding.members.includes(member) ? 'working' : 'out',
      describeRemovalReason(opened, member, t),
      t,
    ),
  )
  return {title: t('inquiry.panel.finders'), faults: null, members, receipts: []}
}

export const inquiryCommitteeSection: DocketSection = async ({deps, opened, t}) => {
  const today = deps.clock.today()
  const committee = findActiveInquiryCommittee({...opened, today})
  const bodies = [committee && committeeModel(opened, committee, today, t), buildInvestigatorsModel(opened, t)].filter(
    Boolean,
  )
  return bodies.length > 0 ? {view: 'integrity/inquiry/_committee', model: {bodies}} : null
}
