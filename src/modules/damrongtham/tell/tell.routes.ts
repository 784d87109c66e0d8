import type {Deps, Translate} from '#core'
import {refusedNotice} from '#services/accounts'
import {officeNames} from '#services/approvals'
import {
  addingForm,
  type Following,
  fileFields,
  portalRoutes,
  type Sender,
  type Sent,
  secretFiles,
} from '#services/portal'
import {readSettings} from '#services/settings'
import {type Fields, parseFields, type Routes, show, translatorFor} from '#web'
import {isStaffed} from '../concern/readers.ts'
import {listsOn} from '../lists.ts'
import {answerClock, isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {publicManualRoutes} from '../permission/manual.routes.ts'
import {redactForEach} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {answerDeadline} from '../telling/deadline.ts'
import {closingText} from '../telling/telling.page.ts'
import {notesOfKind, resultOf} from '../telling/telling.store.ts'
import {thai} from '../telling/telling.ts'
import {addToMatter, answer, joinChainOf, sendMatter} from './tell.actions.ts'
import {tellPortal} from './tell.portal.ts'
import {matterByReceipt} from './tell.store.ts'
import {additionFields, answerFields, petitionerProblems, placeField, tellFields} from './tell.ts'

// The public portal shows only a matter's number, dates, progress and agency, and the text written for the petitioner.

const settingsOf = ({db, clock}: Deps) => readSettings(db, ['office.name', 'report.open'], clock.today())

async function formDetails(deps: Deps) {
  const setting = await settingsOf(deps)
  return {office: setting('office.name'), hasReport: setting('report.open') === 'on', isStaffed: await isStaffed(deps)}
}

/**
 * Loads the progress that a petitioner sees. The state and agency come from the leading matter, and the notifications
 * and feedback from the petitioner's own matter.
 */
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

async function progressPage(deps: Deps, following: Following<MatterTable & Sender>, sent: Sent, t: Translate) {
  const {sender, visit, megabytes} = following
  const chain = await joinChainOf(deps.db, sender)
  const now = chain.at(-1) as MatterTable
  const isHandedOver = now.state === 'handed-over'
  const {isAsked, ...stands} = isHandedOver ? nothing : await standing(deps, sender, now)
  const progress = now.state === 'closed' && now.outcome ? now.outcome : now.state
  // A rejected form is shown again with the petitioner's input, even if it can no longer be submitted.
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

export function tellRoutes(router: Routes, deps: Deps): void {
  // The citizens' manuals stay available even while the portal is closed.
  publicManualRoutes(router, deps)
  portalRoutes(router, deps, {
    portal: tellPortal,
    area: 'tell',
    letter: {
      view: 'damrongtham/tell/form',
      details: () => formDetails(deps),
      fields: tellFields,
      adapt: async () => ({place: placeField((await listsOn(deps.db, deps.clock.today())).places)}),
      values: () => ({replyWay: 'page'}),
      check: petitionerProblems,
      send: (tx, input) => sendMatter(tx, deps, input),
    },
    senderOf: matterByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, translatorFor(ctx))
      show(ctx, deps, 'damrongtham/tell/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, {id}) {
        const {words: text} = parseFields(additionFields, state.body)
        return {keep: (tx) => addToMatter(tx, deps, id, text), flash: {key: 'door.said.words'}}
      },
      helped({state}, {id}) {
        const input = parseFields(answerFields, state.body)
        return {keep: (tx) => answer(tx, deps, id, input), flash: {key: 'tell.thanks'}}
      },
    },
    files({state}, sender, sent) {
      const values = {count: sent.length}
      const {files, flash} = isUnknown(sender)
        ? secretFiles(state.body, sent)
        : {files: sent, flash: {key: 'door.said.files', values}}
      return {keep: (tx) => addToMatter(tx, deps, sender.id, thai('tell.sentFiles', values), files), flash}
    },
  })
}
