// The public routes on which a complainant submits a complaint and, with the receipt code, follows its progress and
// adds to it. They show only the docket's number, date and broad status, and the messages written for the complainant.
import type {Deps, Reader, Translate} from '#core'
import {type Keys, pluckIds} from '#lib'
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
import {readSetting} from '#services/settings'
import {createOtherPeopleRedactor, type Day} from '#thai'
import {callout, field, parseFields, type Routes, show, translatorFor} from '#web'
import {listDocketUpdatesForCentre} from '../centre/centre.ts'
import {findComplainantByReceiptHash, listComplainants} from '../complainant/complainant.store.ts'
import type {ComplainantTable} from '../complainant/complainant.ts'
import {decryptComplainantIdentity} from '../complainant/complainant.ts'
import {maxComplaintLength, publicComplaintFields, validateAnonymityChoice} from '../complaint/letter.ts'
import {loadDossiers} from '../docket/docket.store.ts'
import {isFinalDocketState} from '../docket/docket.ts'
import {findNoCaseManagerWarning, hasActiveCaseManager} from '../docket/readers.store.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {DocketTable} from '../docket/tables.ts'
import {listMergedDocketIds} from '../screening/joined.store.ts'
import {appendComplainantTextAndFiles, loadDocketMergeChain, submitPublicComplaint} from './report.actions.ts'
import {complaintPortal} from './report.portal.ts'

/**
 * The fields of the form that adds text to a complaint. A portal serves its own forms, so they are rendered and parsed
 * without `formGroup`.
 */
const additionFields = {
  words: field.textarea(maxComplaintLength, {help: 'publicReport.help.what'}),
  named: publicComplaintFields.named,
}

/**
 * Maps about thirty docket statuses to five public ones, because the exact status would reveal what is happening to an
 * official.
 */
function getPublicProgress({state, caseOn}: DocketTable) {
  if (state === 'handed-over') return 'sentOn'
  if (isFinalDocketState(state)) return 'ended'
  if (state === 'received') return 'received'
  return caseOn === null ? 'screening' : 'underWay'
}

/**
 * Lists the office's messages that a complainant may read. These are the messages in the complainant's own docket since
 * the complaint was submitted. If that docket was merged into another, the other docket's result messages since the
 * merger are included too. Other complainants' names are removed.
 */
async function listComplainantNotices(
  db: Reader,
  keys: Keys,
  sender: ComplainantTable,
  chain: DocketTable[],
  t: Translate,
) {
  const dossiers = await loadDossiers(db, chain)
  const ids = new Set([...pluckIds(chain), ...(await listMergedDocketIds(db, chain.at(-1)?.id ?? ''))])
  const writers = (await Promise.all([...ids].map((id) => listComplainants(db, id)))).flat()
  const people = writers.map((row) => decryptComplainantIdentity(keys, row))
  return dossiers.flatMap((dossier, at) => {
    const joinedAt = dossiers[at - 1]?.steps.findLast(({kind}) => kind === 'joined')?.id ?? ''
    return listStepsIncludingEarlierProceedings({...dossier, who: null}, 'told')
      .filter(({id, details}) => id > sender.id && (at === 0 || (details.what === 'result' && id > joinedAt)))
      .map(({onDay, details, words: text}) => ({
        onDay,
        what: t(`complainant.what.${details.what}`),
        words: text && createOtherPeopleRedactor(text, people)(decryptComplainantIdentity(keys, sender)),
      }))
  })
}

/**
 * Returns true if the complaint was referred to the Damrongtham centre, so that the receipt code also opens the
 * centre's public page.
 */
const isAtCentre = async (db: Reader, docketId: string, today: Day): Promise<boolean> =>
  (await readSetting(db, 'centre.open', today)) === 'on' &&
  (await listDocketUpdatesForCentre({db}, [docketId]))[0]?.isSent === true

async function progressPage(
  {db, keys}: {db: Reader; keys: Keys},
  {sender, visit, megabytes}: SubmissionTrackingContext<ComplainantTable & PortalSender>,
  sent: SubmittedPortalForm,
  today: Day,
  t: Translate,
) {
  const chain = await loadDocketMergeChain(db, sender.docketId)
  const own = chain[0] as DocketTable
  const now = chain.at(-1) as DocketTable
  const progress = getPublicProgress(now)
  const isUnread = progress === 'received' && !(await hasActiveCaseManager(db, now.desk, today))
  const missing = own.desk === null ? 'nobody' : isUnread ? 'noReader' : null
  const elsewhere = missing ?? (sender.namesGovernor === 1 ? 'governor' : null)
  return {
    title: t(visit.isNew ? 'door.received' : 'publicReport.follow'),
    crumbs: [],
    code: visit.isNew ? visit.code : null,
    reference: own.reference,
    receivedOn: own.receivedOn,
    progress,
    progressWords: t(`publicReport.progress.${progress}`),
    elsewhere:
      elsewhere && callout('attention', t(`publicReport.elsewhere.${elsewhere}`), t('publicReport.elsewhere.where')),
    atCentre: progress === 'sentOn' && now === own && (await isAtCentre(db, own.id, today)),
    told: await listComplainantNotices(db, keys, sender, chain, t),
    refused: buildRefusalNotice(sent.formState, t),
    isOpen: !isFinalDocketState(now.state),
    // Redisplay the text that the complainant entered, even if the case has ended and it can no longer be added.
    words:
      isFinalDocketState(now.state) && sent.form !== 'words'
        ? null
        : buildPortalFollowUpForm('words', additionFields, 'publicReport', sent, t),
    files: buildPortalFollowUpForm('files', portalFileFields(megabytes, true), 'publicReport', sent, t),
  }
}

export function publicComplaintRoutes(router: Routes, deps: Deps): void {
  const warning = () => findNoCaseManagerWarning(deps.db, deps.clock.today())
  portalRoutes(router, deps, {
    portal: complaintPortal,
    area: 'publicReport',
    letter: {
      view: 'integrity/report/form',
      details: async () => ({
        office: await readSetting(deps.db, 'office.name', deps.clock.today()),
        noReader: await warning(),
      }),
      fields: publicComplaintFields,
      widgets: async () => ({
        nationalId: null,
        ...(!(await warning()) && {named: {help: 'publicReport.namedHelp'}}),
      }),
      check: validateAnonymityChoice,
      send: (tx, letter) => submitPublicComplaint(tx, deps, letter),
    },
    senderOf: findComplainantByReceiptHash,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, deps.clock.today(), translatorFor(ctx))
      show(ctx, deps, 'integrity/report/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, sender) {
        const addition = parseFields(additionFields, state.body)
        return {
          keep: (tx) => appendComplainantTextAndFiles(tx, deps, sender, addition),
          flash: {key: 'door.said.words'},
        }
      },
    },
    files({state}, sender, sent) {
      const {files, flash} = prepareSecretSenderFiles(state.body, sent)
      return {keep: (tx) => appendComplainantTextAndFiles(tx, deps, sender, {files}), flash}
    },
  })
}
