// Advances the example's Damrongtham cases: old cases are closed, and recent cases are spread over all stages of the
// workflow.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {executeDisputeStep} from '#modules/damrongtham/consumer/consumer.actions.ts'
import {consumerNotices} from '#modules/damrongtham/consumer/consumer.ts'
import {handOverMatter} from '#modules/damrongtham/handover/handover.actions.ts'
import {loadReferralDeadlines} from '#modules/damrongtham/link/clock.ts'
import {recordReferralEntry} from '#modules/damrongtham/link/entry.actions.ts'
import {proposeReferralLetter} from '#modules/damrongtham/link/letter.actions.ts'
import {listRecipientAgencies} from '#modules/damrongtham/link/letter.ts'
import {referralSubject} from '#modules/damrongtham/link/link.ts'
import {issueDueReferralReminders} from '#modules/damrongtham/link/remind.ts'
import type {ReferralEntryTypeName} from '#modules/damrongtham/link/tables.ts'
import {formatMatterLocation} from '#modules/damrongtham/matter/matter.page.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {closeMatter} from '#modules/damrongtham/notification/closing.actions.ts'
import {notifyPetitioner, recordFeedbackWithNote} from '#modules/damrongtham/notification/notification.actions.ts'
import {suggestNotificationText} from '#modules/damrongtham/notification/notification.page.ts'
import {triageMatter} from '#modules/damrongtham/triage/triage.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {findOpenDecision, signApprovalRequest} from '#services/approvals'
import {addDays, type Day, daysBetween} from '#thai'
import type {RequestState} from '#web'
import {createBackdatedDeps, loadDemoCallerByUsername} from '../acting.ts'
import type {DemoPetition} from './stories.ts'
import {casesText, handlingText} from './texts/index.ts'

export type DemoMatter = {matter: MatterTable; story: DemoPetition; at: number}

/** The district that has a demo account. Its recent cases are all referred to its own district office. */
const districtWithAccount = 'ดอนตาล'

/**
 * Chooses how far a case's referral to an agency gets, or returns null for no referral. Only some cases are referred,
 * because signed letters are the slowest part of seeding.
 */
function chooseReferralStage({matter, at}: DemoMatter, age: number): LinkStory['until'] | null {
  if (age > 60) return at % 8 === 0 ? 'checked' : null
  if (matter.district === districtWithAccount) return age > 30 ? 'sent' : age > 9 ? 'answered' : 'at-work'
  if (at % 2 === 1) return null
  if (age < 9) return (['proposed', 'sent', 'not-ours'] as const)[at % 3] ?? null
  return age > 11 && at % 4 === 0 ? 'checked' : at % 3 === 0 ? 'answered' : 'sent'
}

export async function advanceDemoMatters(deps: Deps, head: Caller, examples: readonly DemoMatter[]): Promise<void> {
  const today = deps.clock.today()
  const ageOf = ({matter}: DemoMatter) => daysBetween(matter.receivedOn, today)
  const take = ({matter}: DemoMatter, day: Day, ...steps: DemoAct[]) =>
    applyDemoMatterSteps(deps, head, matter.id, day, steps)
  const seen = examples.filter((each) => ageOf(each) > 1)
  const accusation = seen.findLast(({story}) => story.topic === 'การใช้อำนาจของเจ้าหน้าที่รัฐ')
  // Pick only recent consumer disputes for the demo's mediations. Their meetings are recorded today, which for an older
  // dispute would be after the time limit.
  const disputes = seen.filter((each) => each.story.nature === 'consumer' && ageOf(each) < 85).slice(-6)
  const links = new Map<DemoMatter, LinkStory>()
  const ours: DemoMatter[] = []
  for (const each of seen) {
    const {matter, story, at} = each
    const isAdvice = story.agency === '' && story.nature !== 'consumer'
    const first = each === accusation ? 'handed-over' : isAdvice ? (at % 9 === 0 ? 'referred' : 'advised') : 'ours'
    await take(each, matter.receivedOn, first)
    if (first !== 'ours' || disputes.includes(each)) continue
    const until = story.agency === '' ? null : chooseReferralStage(each, ageOf(each))
    const unit = until && matter.district !== districtWithAccount && (await findUnitByName(deps.db, story.agency))
    if (until) links.set(each, {matter, until, answer: story.end, ...(unit && {agency: unit.name})})
    if (!until || until === 'checked') ours.push(each)
  }
  await linkDemo(deps, [...links.values()])
  for (const each of ours) {
    const {matter, story, at} = each
    const days = links.has(each) ? 14 : 5 + (at % 10)
    const day = addDays(matter.receivedOn, days)
    if (ageOf(each) < (links.has(each) ? 25 : days)) continue
    if (at % 7 === 3) await take(each, day, 'not-solved', 'result')
    else if (at % 31 === 5) await take(each, day, 'progress', 'withdrawn')
    else {
      await transact(createBackdatedDeps(deps, day), head, async (tx) => {
        const {version} = await matters.locked(tx, matter.id, null)
        await closeMatter(tx, deps, matter.id, {outcome: 'solved', words: story.end, elsewhere: null, version})
      })
      await take(each, day, 'result', ...(at % 3 === 0 ? ['helped' as const] : []))
    }
  }
  await transact(deps, head, async (tx) => {
    await seedConsumerDisputes(
      tx,
      deps,
      disputes.map(({matter}) => matter),
    )
  })
}

/** One step of a consumer dispute: its name, the days since the case was received, and its form input. */
type DisputeStep = [step: string, days: number, form: (on: string) => RequestState['body']]

const invitationStep = (days: number): DisputeStep => [
  'invitation',
  days,
  (plannedOn) => ({plannedOn, beginsAt: '10.00', venue: handlingText.mediation.venue}),
]
const mediationStep = (days: number, result: string): DisputeStep => [
  'record',
  days,
  (heldOn) => ({heldOn, present: handlingText.mediation.present, result}),
]
const terms = handlingText.mediation.terms
const unsettled = [invitationStep(7), mediationStep(7, 'again'), invitationStep(14), mediationStep(14, 'failed')]
const referred: DisputeStep[] = [
  ...unsettled,
  ['referral', 18, (referredOn) => ({referredOn, opinion: handlingText.mediation.opinion})],
]

const stories: DisputeStep[][] = [
  [invitationStep(7), mediationStep(7, 'agreed'), ['agreement', 7, (settledOn) => ({settledOn, terms})]],
  referred,
  [['evidence', 0, (evidenceAskedOn) => ({evidenceAskedOn, evidenceWanted: handlingText.mediation.evidenceWanted})]],
  unsettled,
  [...referred, ['outcome', 30, (decidedOn) => ({decidedOn, decision: handlingText.mediation.decision})]],
  [invitationStep(7), mediationStep(7, 'again')],
]

const firms = [handlingText.firms.shop, handlingText.firms.partnership, handlingText.firms.company]

/** The goods bought in each example consumer dispute, keyed by the petition's title. */
const purchases: Record<string, Record<string, string>> = {
  [casesText.mower.title]: {
    goods: handlingText.purchases.mower.goods,
    price: '4900',
    damage: handlingText.purchases.mower.damage,
  },
  [casesText.tractor.title]: {
    goods: handlingText.purchases.tractor.goods,
    price: '38000',
    damage: handlingText.purchases.tractor.damage,
  },
  [casesText.deposit.title]: {
    firmName: handlingText.purchases.room.firm,
    goods: handlingText.purchases.room.goods,
    price: '6000',
    damage: handlingText.purchases.room.damage,
  },
}

/**
 * Seeds a dispute for each accepted consumer case. Each follows a different scenario, as far as the case's age allows.
 */
export async function seedConsumerDisputes(
  tx: Tx,
  deps: Deps,
  matters: readonly Pick<MatterTable, 'id' | 'title' | 'receivedOn'>[],
) {
  for (const [at, {id, title, receivedOn}] of matters.entries()) {
    await executeDisputeStep(tx, deps, id, 'sheet', {
      firmName: firms[at % firms.length] ?? '',
      goods: title,
      boughtOn: addDays(receivedOn, -20),
      price: String(4500 + 1500 * at),
      paidBy: 'โอนเงิน',
      damage: handlingText.dispute.damage,
      wish: handlingText.dispute.wish,
      evidence: handlingText.dispute.evidence,
      evidenceComplete: 'yes',
      notices: [...consumerNotices],
      noticesToldOn: receivedOn,
      mayName: 'yes',
      ...purchases[title],
    })
    for (const [step, days, form] of stories[at % stories.length] ?? []) {
      const on: Day = addDays(receivedOn, days)
      if (on > tx.today && step !== 'invitation') break
      const invitedOn = addDays(on, -6)
      const today = step === 'invitation' && invitedOn < tx.today ? invitedOn : tx.today
      await executeDisputeStep({...tx, today}, deps, id, step, form(on))
    }
  }
}

/**
 * The events to record after an example petition is referred to an agency, for each stage that the referral should
 * reach. Each event is dated in days since the petition was received.
 */
const referralSteps = {
  proposed: [],
  sent: [],
  'at-work': [
    ['receipt', 1],
    ['progress', 6],
  ],
  'not-ours': [['not-ours', 2]],
  answered: [['answer', 9]],
  checked: [
    ['answer', 11],
    ['accepted', 11],
  ],
} satisfies Record<string, [ReferralEntryTypeName, number][]>

/**
 * The referral of an example case. `agency` is part of the agency's name, and defaults to the case's district. Steps
 * dated after today are skipped.
 */
type LinkStory = {matter: MatterTable; until: keyof typeof referralSteps; agency?: string; answer?: string}

const payload: Partial<Record<ReferralEntryTypeName, string>> = {
  progress: handlingText.agency.progress,
  'not-ours': handlingText.agency.outsideRemit,
  answer: handlingText.agency.answer,
}

async function linkDemo(deps: Deps, stories: readonly LinkStory[]): Promise<void> {
  const today = deps.clock.today()
  const officer = await loadDemoCallerByUsername(deps, 'centre-officer')
  const chief = await loadDemoCallerByUsername(deps, 'head-of-office')
  const contact = await loadDemoCallerByUsername(deps, 'district-contact')
  const on = <T>(day: Day, who: Caller, act: (tx: Tx) => Promise<T>) =>
    transact(createBackdatedDeps(deps, day), who, act)
  const agencies = await listRecipientAgencies(deps.db, stories[0]?.matter.unitId ?? '', today)
  const among = (part: string) => agencies.find(({name}) => name.includes(part))
  const clock = await loadReferralDeadlines(deps, deps.db)
  for (const {matter, until, agency = `อำเภอ${matter.district}`, answer} of stories) {
    const {title, what, receivedOn} = matter
    const agencyId = among(agency)?.id ?? null
    const to = {agencyId, outside: agencyId === null ? agency : null, addressee: null, asked: false}
    const letter = {
      ...to,
      title,
      what,
      spot: formatMatterLocation(matter) || null,
      soFar: 'not-yet',
      needed: null,
    } as const
    const id = await on(receivedOn, officer, (tx) => proposeReferralLetter(tx, deps, matter.id, letter))
    if (until === 'proposed') continue
    await on(receivedOn, chief, async (tx) => {
      const approvalRequest = await findOpenDecision(tx.db, referralSubject, id)
      await signApprovalRequest(tx, deps, approvalRequest?.id ?? '', {
        outcome: 'approve',
        words: null,
        returnTo: null,
        version: 1,
      })
    })
    for (const [name, days] of referralSteps[until] as [ReferralEntryTypeName, number][]) {
      const day = addDays(receivedOn, days)
      if (day > today) break
      const text = (name === 'answer' ? answer : null) ?? payload[name] ?? null
      const input = {
        agencyId: among('ส่งเสริมการปกครองท้องถิ่น')?.id ?? null,
        outside: null,
        onDay: null,
        dueOn: null,
        words: text,
      }
      const who = name !== 'accepted' && agency.includes('ดอนตาล') ? contact : officer
      await on(day, who, (tx) => recordReferralEntry(tx, deps, {id, name, version: null}, input))
    }
    if (until !== 'sent') continue
    for (const day of [0, 1, 2].map((input) => clock.nextReminder(receivedOn, input)))
      if (day !== null && day <= today) await on(day, officer, (tx) => issueDueReferralReminders(tx, deps, clock, id))
  }
}

/** The actions that take an example case from triage to closing. */
const acts = {
  /** Triage actions for a new case. */
  ours: (on: ActionContext) => triage(on, 'ours', handlingText.triage.accepted),
  advised: (on: ActionContext) => triage(on, 'advised', handlingText.triage.advised),
  referred: (on: ActionContext) => triage(on, 'referred', handlingText.triage.referred, handlingText.triage.referredTo),
  'handed-over': ({tx, deps, matter: {id, version}}: ActionContext) =>
    handOverMatter(tx, deps, id, {category: 'duty', against: handlingText.triage.accused, named: [], version}),
  /** Actions for an open case. */
  progress: async (on: ActionContext) =>
    notifyDemoPetitioner(
      on,
      'progress',
      handlingText.progressNotice(await suggestNotificationText({...on.deps, db: on.tx.db}, on.matter)),
    ),
  withdrawn: (on: ActionContext) => close(on, 'withdrawn'),
  /** Actions for a case that the centre handles itself, or whose agency answer the centre has checked. */
  result: (on: ActionContext) => notifyDemoPetitioner(on, 'result', handlingText.closing.solved),
  helped: async ({tx, deps, matter}: ActionContext) =>
    matter.replyWay === 'none' ? undefined : recordFeedbackWithNote(tx, deps, matter.id, {helped: 'yes', words: null}),
  solved: (on: ActionContext) => close(on, 'solved', handlingText.closing.solved),
  'not-solved': (on: ActionContext) =>
    close(on, 'not-solved', handlingText.closing.notSolved, handlingText.closing.elsewhere),
}

type DemoAct = keyof typeof acts

type ActionContext = {tx: Tx; deps: Deps; matter: MatterTable}

const channelOf = ({replyWay}: MatterTable) =>
  replyWay === 'none' ? null : replyWay === 'page' ? 'in-person' : replyWay

function triage(
  {tx, deps, matter}: ActionContext,
  end: 'ours' | 'advised' | 'referred',
  text: string,
  elsewhere?: string,
) {
  const {id, nature, topic, importance, version} = matter
  const kind = {nature, topic, importance, urgent: matter.urgent === 1}
  return triageMatter(tx, deps, id, {
    ...kind,
    end,
    words: text,
    elsewhere: elsewhere ?? null,
    way: channelOf(matter),
    version,
  })
}

async function notifyDemoPetitioner({tx, deps, matter}: ActionContext, what: 'progress' | 'result', usual: string) {
  const channel = channelOf(matter)
  const text = matter.state === 'closed' ? await suggestNotificationText({...deps, db: tx.db}, matter) : usual
  if (channel)
    await notifyPetitioner(tx, deps, matter.id, {
      what,
      way: channel,
      words: text,
      onDay: tx.today,
      letter: null,
      version: matter.version,
    })
}

const close = (
  {tx, deps, matter}: ActionContext,
  outcome: 'solved' | 'not-solved' | 'withdrawn',
  text?: string,
  elsewhere?: string,
) =>
  closeMatter(tx, deps, matter.id, {
    outcome,
    words: text ?? null,
    elsewhere: elsewhere ?? null,
    version: matter.version,
  })

/** Applies these steps to a case in one transaction dated `day`. `head` is the head of the centre. */
export function applyDemoMatterSteps(deps: Deps, head: Caller, id: string, day: Day, steps: readonly DemoAct[]) {
  const then = createBackdatedDeps(deps, day)
  return transact(then, head, async (tx) => {
    for (const step of steps) await acts[step]({tx, deps: then, matter: await matters.locked(tx, id, null)})
  })
}
