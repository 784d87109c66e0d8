// What strangers are shown. Nothing here comes from a matter but its number, days and agency, and what was written for them.

import type {Deps, Translate} from '#core'
import {refusedNotice} from '#services/accounts'
import {officeNames} from '#services/approvals'
import {addingForm, type Following, fileFields, type Sender, type Sent} from '#services/portal'
import {readSettings} from '#services/settings'
import type {Fields} from '#web'
import {isStaffed} from '../concern/readers.ts'
import {answerClock, isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {redactForEach} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {answerDeadline} from '../telling/deadline.ts'
import {closingText} from '../telling/telling.page.ts'
import {notesOfKind, resultOf} from '../telling/telling.store.ts'
import {joinChainOf} from './tell.actions.ts'
import {additionFields, answerFields} from './tell.ts'

const settingsOf = ({db, clock}: Deps) => readSettings(db, ['office.name', 'report.open'], clock.today())

export async function formDetails(deps: Deps) {
  const setting = await settingsOf(deps)
  return {office: setting('office.name'), hasReport: setting('report.open') === 'on', isStaffed: await isStaffed(deps)}
}

/** State and agency are those of the matter that leads; what he was told and asked stands in his own. */
async function standing(deps: Deps, own: MatterTable, now: MatterTable) {
  const {db} = deps
  const isUntold = isOpen(now) && answerClock(own).toldOn === null && own.replyWay !== 'none'
  const [told, closedWith, result, dueOf, names] = await Promise.all([
    notesOfKind(db, [own.id], ['told']),
    closingText(deps, now),
    resultOf(db, own.id),
    isUntold ? answerDeadline(deps) : null,
    now.agencyId && ['sent', 'answered', 'checked'].includes(now.state) ? officeNames(deps, db, now.agencyId) : null,
  ])
  const closing = closedWith && redactForEach(closedWith, await petitionersWith(db, deps.keys, now))(own.id)
  return {
    agency: names?.unit ?? null,
    dueOn: dueOf?.(own) ?? null,
    closedOn: now.closedOn,
    told: told.map(({onDay, words: text}) => ({onDay, words: text})),
    closing: told.some(({words: text}) => text === closing) ? null : closing,
    isAsked: result !== undefined && (result.helped === null || result.helped === 'unreached'),
  }
}

const nothing = {agency: null, dueOn: null, closedOn: null, told: [], closing: null, isAsked: false}

export async function progressPage(deps: Deps, following: Following<MatterTable & Sender>, sent: Sent, t: Translate) {
  const {sender, visit, megabytes} = following
  const chain = await joinChainOf(deps.db, sender)
  const now = chain.at(-1) as MatterTable
  const isHandedOver = now.state === 'handed-over'
  const {isAsked, ...stands} = isHandedOver ? nothing : await standing(deps, sender, now)
  const progress = now.state === 'closed' && now.outcome ? now.outcome : now.state
  // what he typed comes back even when it can no longer be kept
  const form = (name: string, fields: Fields, isOffered: boolean) =>
    isOffered || (sent.form === name && sent.formState.values) ? addingForm(name, fields, 'tell', sent, t) : null
  return {
    title: t(visit.isNew ? 'door.received' : 'tell.follow'),
    crumbs: [],
    code: visit.isNew ? visit.code : null,
    reference: sender.reference,
    receivedOn: sender.receivedOn,
    progress,
    progressWords: t(`tell.progress.${progress}`),
    isJoined: chain.length > 1,
    ...stands,
    handedOver: isHandedOver ? {toldOn: now.toldOn, hasReport: (await settingsOf(deps))('report.open') === 'on'} : null,
    refused: refusedNotice(sent.formState, t),
    helped: form('helped', answerFields, isAsked),
    words: form('words', additionFields, isOpen(now)),
    files: form('files', fileFields(megabytes, isUnknown(sender)), isOpen(now)),
    sealsFiles: isUnknown(sender),
  }
}
