import type {Deps, Translate} from '#core'
import {buildRefusalNotice} from '#services/accounts'
import {
  buildPortalFollowUpForm,
  type PortalSender,
  portalFileFields,
  portalRoutes,
  prepareSecretSenderFiles,
  type SubmissionTrackingContext,
  type SubmittedPortalForm,
} from '#services/portal'
import {readSettings} from '#services/settings'
import {loadOfficeNames} from '#services/signatures'
import {type Fields, parseFields, type Routes, show, translatorFor} from '#web'
import {isCentreStaffed} from '../concern/readers.ts'
import {getPetitionerResponseTimeline, isMatterOpen} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {loadAnswerDeadlineCalculator} from '../notification/deadline.ts'
import {findMatterClosingText} from '../notification/notification.page.ts'
import {findResultNotification, listMatterNotesByKind} from '../notification/notification.store.ts'
import {translateToThai} from '../notification/notification.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {publicManualRoutes} from '../permission/manual.routes.ts'
import {createPetitionerRedactor} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {
  addPetitionerMessage,
  loadMatterJoinChain,
  submitPetitionerFeedback,
  submitPortalMatter,
} from './tell.actions.ts'
import {petitionPortal} from './tell.portal.ts'
import {findMatterByReceiptHash} from './tell.store.ts'
import {
  petitionerMessageFields,
  petitionFields,
  portalFeedbackFields,
  portalPlaceField,
  validatePortalPetitioner,
} from './tell.ts'

// The public portal shows only a matter's number, dates, progress and agency, and the text written for the petitioner.

const readPortalSettings = ({db, clock}: Deps) => readSettings(db, ['office.name', 'report.open'], clock.today())

async function formDetails(deps: Deps) {
  const setting = await readPortalSettings(deps)
  return {
    office: setting('office.name'),
    hasReport: setting('report.open') === 'on',
    isStaffed: await isCentreStaffed(deps),
  }
}

/**
 * Loads the progress that a petitioner sees. If the petitioner's matter was joined to another, the status and agency
 * come from that main matter. Notifications and feedback always come from the petitioner's own matter.
 */
async function loadPetitionerProgress(deps: Deps, own: MatterTable, lead: MatterTable) {
  const {db} = deps
  const awaitsNotification =
    isMatterOpen(lead) && getPetitionerResponseTimeline(own).toldOn === null && own.replyWay !== 'none'
  const [notifications, closedWith, result, dueOf, names] = await Promise.all([
    listMatterNotesByKind(db, [own.id], ['told']),
    findMatterClosingText(deps, lead),
    findResultNotification(db, own.id),
    awaitsNotification ? loadAnswerDeadlineCalculator(deps) : null,
    lead.agencyId && ['sent', 'answered', 'checked'].includes(lead.state)
      ? loadOfficeNames(deps, db, lead.agencyId)
      : null,
  ])
  const closing =
    closedWith && createPetitionerRedactor(closedWith, await listJoinedPetitioners(db, deps.keys, lead))(own.id)
  return {
    agency: names?.unit ?? null,
    dueOn: dueOf?.(own) ?? null,
    closedOn: lead.closedOn,
    told: notifications.map(({onDay, words: text}) => ({onDay, words: text})),
    closing: notifications.some(({words: text}) => text === closing) ? null : closing,
    isAsked: result !== undefined && (result.helped === null || result.helped === 'unreached'),
  }
}

const emptyProgress = {agency: null, dueOn: null, closedOn: null, told: [], closing: null, isAsked: false}

async function progressPage(
  deps: Deps,
  following: SubmissionTrackingContext<MatterTable & PortalSender>,
  sent: SubmittedPortalForm,
  t: Translate,
) {
  const {sender, visit, megabytes} = following
  const chain = await loadMatterJoinChain(deps.db, sender)
  const lead = chain.at(-1) as MatterTable
  const isHandedOver = lead.state === 'handed-over'
  const {isAsked, ...progressDetails} = isHandedOver ? emptyProgress : await loadPetitionerProgress(deps, sender, lead)
  const progress = lead.state === 'closed' && lead.outcome ? lead.outcome : lead.state
  // A form is normally shown only while it is available (`isOffered`). If the petitioner's submission was just
  // rejected, show the form anyway, so that their text is not lost.
  const form = (name: string, fields: Fields, isOffered: boolean) =>
    isOffered || (sent.form === name && sent.formState.values)
      ? buildPortalFollowUpForm(name, fields, 'tell', sent, t)
      : null
  return {
    title: t(visit.isNew ? 'door.received' : 'tell.follow'),
    crumbs: [],
    code: visit.isNew ? visit.code : null,
    reference: sender.reference,
    receivedOn: sender.receivedOn,
    progress,
    progressWords: t(`tell.progress.${progress}`),
    isJoined: chain.length > 1,
    ...progressDetails,
    handedOver: isHandedOver
      ? {toldOn: lead.toldOn, hasReport: (await readPortalSettings(deps))('report.open') === 'on'}
      : null,
    refused: buildRefusalNotice(sent.formState, t),
    helped: form('helped', portalFeedbackFields, isAsked),
    words: form('words', petitionerMessageFields, isMatterOpen(lead)),
    files: form('files', portalFileFields(megabytes, isProtectedPetitioner(sender)), isMatterOpen(lead)),
    sealsFiles: isProtectedPetitioner(sender),
  }
}

export function petitionPortalRoutes(router: Routes, deps: Deps): void {
  // The citizens' manuals stay available even while the portal is closed.
  publicManualRoutes(router, deps)
  portalRoutes(router, deps, {
    portal: petitionPortal,
    area: 'tell',
    letter: {
      view: 'damrongtham/tell/form',
      details: () => formDetails(deps),
      fields: petitionFields,
      adapt: async () => ({place: portalPlaceField((await loadCentreOptionLists(deps.db, deps.clock.today())).places)}),
      values: () => ({replyWay: 'page'}),
      check: validatePortalPetitioner,
      send: (tx, input) => submitPortalMatter(tx, deps, input),
    },
    senderOf: findMatterByReceiptHash,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, translatorFor(ctx))
      show(ctx, deps, 'damrongtham/tell/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, {id}) {
        const {words: text} = parseFields(petitionerMessageFields, state.body)
        return {keep: (tx) => addPetitionerMessage(tx, deps, id, text), flash: {key: 'door.said.words'}}
      },
      helped({state}, {id}) {
        const input = parseFields(portalFeedbackFields, state.body)
        return {keep: (tx) => submitPetitionerFeedback(tx, deps, id, input), flash: {key: 'tell.thanks'}}
      },
    },
    files({state}, sender, sent) {
      const values = {count: sent.length}
      const {files, flash} = isProtectedPetitioner(sender)
        ? prepareSecretSenderFiles(state.body, sent)
        : {files: sent, flash: {key: 'door.said.files', values}}
      return {
        keep: (tx) => addPetitionerMessage(tx, deps, sender.id, translateToThai('tell.sentFiles', values), files),
        flash,
      }
    },
  })
}
