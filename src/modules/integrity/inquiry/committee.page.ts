// The docket panel that shows the investigators or the inquiry committee, and any faults that hold up the committee's
// work.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {Member} from '../docket/details.ts'
import {docketPath} from '../docket/docket.ts'
import {isBarred, isSame} from '../docket/guard.ts'
import type {Opened} from '../docket/lock.ts'
import type {Section} from '../docket/section.ts'
import {servedSince} from './informing.ts'
import {faultsOf, objectionsOf, within} from './members.ts'
import {asSomebody} from './naming.ts'
import {factFindingOf, type Sitting, sittingOf} from './stage.ts'
import {capacityIn} from './wording.ts'

export const receiptPath = (docketId: string): string => `${docketPath(docketId)}/order-receipt`

type State = 'working' | 'resting' | 'barred' | 'out'
const tones = {working: 'good', resting: 'attention', barred: 'attention', out: 'neutral'}

function row(opened: Opened, member: Member, all: Member[], state: State, note: string | null, t: Translate) {
  const person = asSomebody(member)
  const shown = state === 'working' && isBarred(opened, person) ? 'barred' : state
  const hasAccount = opened.duties.some((duty) => duty.accountId !== null && isSame(duty, person))
  const notes = [
    note,
    member.qualified && t('inquiry.panel.qualified'),
    shown === 'working' && !hasAccount && t('inquiry.panel.noAccount'),
  ]
  return {
    name: member.name,
    post: member.post,
    capacity: capacityIn(all, member, t),
    state: shown,
    badge: {tone: tones[shown], label: t(`inquiry.panel.state.${shown}`)},
    note: notes.filter(Boolean).join(' · ') || null,
  }
}

function whyOut(opened: Opened, {key}: Member, t: Translate): string | null {
  const out = within(opened, 'member-out').find(({details}) => details.memberKey === key)
  return out ? t('inquiry.panel.outSince', {day: out.onDay, why: t(`inquiry.why.${out.details.why}`)}) : null
}

function committeeRows(opened: Opened, committee: Sitting, today: Day, t: Translate) {
  const named = within(committee, 'inquiry-ordered', 'members-changed').at(-1)?.details.members ?? []
  const objections = objectionsOf(opened, today)
  return named.map((member) => {
    const own = objections.filter(({step}) => step.details.memberKey === member.key)
    const open = own.find(({state}) => state === 'open')
    const ended = own.find(({state}) => state === 'upheld' || state === 'lapsed')
    if (committee.members.includes(member)) {
      const note = open ? t('inquiry.panel.restsUntil', {day: open.step.details.decideBy}) : null
      return row(opened, member, named, open ? 'resting' : 'working', note, t)
    }
    const why = t(ended?.state === 'upheld' ? 'inquiry.outcome.upheld' : 'inquiry.why.undecided')
    const note = ended?.endedOn ? t('inquiry.panel.outSince', {day: ended.endedOn, why}) : whyOut(opened, member, t)
    return row(opened, member, named, 'out', note, t)
  })
}

function committeeModel(opened: Opened, committee: Sitting, today: Day, t: Translate) {
  const {serious, members, fewest = members.length} = committee.order.details
  const items = faultsOf(opened, today).map((fault) => ({
    text: t(`inquiry.problem.fault.${fault}`, {fewest}),
    href: null,
  }))
  const unserved = opened.allowed.edit ? committee.accused.filter((who) => !servedSince(committee, who)) : []
  return {
    title: t(`inquiry.panel.${serious ? 'serious' : 'minor'}`),
    faults: items.length > 0 ? {tone: 'attention', title: t('inquiry.panel.waits'), text: null, items} : null,
    members: committeeRows(opened, committee, today, t),
    receipts: unserved.map(({id, name}) => ({
      label: t('inquiry.panel.receipt', {name}),
      href: `${receiptPath(opened.docket.id)}?accused=${id}`,
    })),
  }
}

function findersModel(opened: Opened, t: Translate) {
  const finding = factFindingOf(opened)
  if (!finding?.open) return null
  const named = finding.order.details.members
  const members = named.map((member) =>
    row(opened, member, named, finding.members.includes(member) ? 'working' : 'out', whyOut(opened, member, t), t),
  )
  return {title: t('inquiry.panel.finders'), faults: null, members, receipts: []}
}

export const committeeSection: Section = async ({deps, opened, t}) => {
  const today = deps.clock.today()
  const committee = sittingOf({...opened, today})
  const bodies = [committee && committeeModel(opened, committee, today, t), findersModel(opened, t)].filter(Boolean)
  return bodies.length > 0 ? {view: 'integrity/inquiry/_committee', model: {bodies}} : null
}
