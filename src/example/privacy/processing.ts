// Seeds the record of processing activities, two data subject requests, and two data breaches: an old one and a recent
// one.

import {type Deps, type Tx, transact} from '#core'
import {saveProcessingActivity} from '#modules/privacy/activity/activity.actions.ts'
import type {BuiltInActivityCode} from '#modules/privacy/activity/activity.tables.ts'
import {
  recordBreach,
  recordBreachNotice,
  recordDataSubjectNotification,
} from '#modules/privacy/breach/breach.actions.ts'
import {answerDataRequest, recordDataRequest, submitOwnDataRequest} from '#modules/privacy/request/request.actions.ts'
import {addDays} from '#thai'
import {createBackdatedDeps, loadDemoCallerByUsername} from '../acting.ts'
import {seedDutyYears} from '../duties/years.ts'
import {privacyText as text} from './texts/index.ts'

const purposes: Partial<Record<BuiltInActivityCode, [purpose: string, recipients: string]>> = {
  personnel: [text.activities.personnel.purpose, text.activities.personnel.recipients],
  accounts: [text.activities.accounts.purpose, text.activities.accounts.recipients],
  performance: [text.activities.performance.purpose, text.activities.performance.recipients],
  discipline: [text.activities.discipline.purpose, text.activities.discipline.recipients],
  centre: [text.activities.centre.purpose, text.activities.centre.recipients],
}

const contact = text.contact
const usual = {
  name: null,
  whom: null,
  held: null,
  purpose: '',
  basis: 'public-task',
  law: null,
  recipients: '',
  keeping: text.retention,
  safeguards: null,
  ended: null,
} as const

async function completeRecord(tx: Tx): Promise<void> {
  for (const [code, [purpose, recipients]] of Object.entries(purposes))
    await saveProcessingActivity(tx, code, {...usual, purpose, recipients}, 0)
  await saveProcessingActivity(
    tx,
    null,
    {
      ...usual,
      name: text.cameras.name,
      whom: text.cameras.whom,
      held: text.cameras.held,
      purpose: text.cameras.purpose,
      recipients: text.cameras.recipients,
      keeping: text.cameras.retention,
    },
    0,
  )
}

export async function demo(deps: Deps): Promise<void> {
  const dayOf = (ago: number) => addDays(deps.clock.today(), -ago)
  async function as<T>(account: string, ago: number, act: (tx: Tx) => Promise<T>): Promise<T> {
    const caller = await loadDemoCallerByUsername(deps, account)
    return transact(createBackdatedDeps(deps, dayOf(ago)), caller, act)
  }
  await as('privacy-officer', 200, async (tx) => {
    await completeRecord(tx)
    const id = await recordBreach(tx, deps, {
      title: text.lostDrive.title,
      knownOn: dayOf(202),
      knownTime: '14:30',
      kinds: ['confidentiality', 'availability'],
      risk: 'high',
      riskReason: null,
      nature: text.lostDrive.nature,
      persons: 42,
      contact,
      effects: text.lostDrive.effects,
      measures: text.lostDrive.measures,
      lateReason: null,
    })
    const notice = {notifiedOn: dayOf(201), notifiedTime: '10:00', letter: 'มห 0017.5/2140', lateReason: null}
    await recordBreachNotice(tx, deps, id, notice, 1)
    const notification = {toldOn: dayOf(200), toldHow: text.lostDrive.notifiedBy, remedy: text.lostDrive.remedy}
    await recordDataSubjectNotification(tx, deps, id, notification, 2)
  })
  await seedDutyYears(deps, 'privacy', 'privacy-officer')
  const requestId = await as('official', 9, (tx) => submitOwnDataRequest(tx, deps, 'see', null))
  await as('privacy-officer', 0, async (tx) => {
    await answerDataRequest(tx, deps, requestId, {
      state: 'granted',
      answer: null,
      answeredOn: dayOf(2),
      letter: null,
      files: [],
    })
    await recordDataRequest(tx, deps, {
      kind: 'see',
      from: 'public',
      applicant: text.request.applicant,
      contact: text.request.address,
      identifiedBy: text.request.identifiedBy,
      words: text.request.wording,
      postNumber: null,
      receivedOn: dayOf(18),
      files: [],
    })
    await recordBreach(tx, deps, {
      title: text.wrongRecipient.title,
      knownOn: dayOf(1),
      knownTime: '16:10',
      kinds: ['confidentiality'],
      risk: 'some',
      riskReason: null,
      nature: text.wrongRecipient.nature,
      persons: 18,
      contact,
      effects: null,
      measures: null,
      lateReason: null,
    })
  })
}
