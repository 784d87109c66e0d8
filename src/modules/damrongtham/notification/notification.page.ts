import type {Deps, Reader} from '#core'
import {loadOfficeNames} from '#services/signatures'
import {loadNextDisputeStep} from '../consumer/under-way.ts'
import {matterSubpath} from '../desk/matter-form.ts'
import {listMatterReferrals, listReferralEntries} from '../link/link.store.ts'
import {isActiveReferral} from '../link/link.ts'
import {getPetitionerResponseTimeline, isMatterOpen, noteWithdrawalPath} from '../matter/matter.ts'
import type {ActionLink, MatterSection} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {loadAnswerDeadlineCalculator} from './deadline.ts'
import {listJoinedMatters, listMatterNotesByKind, listPetitionerNotifications} from './notification.store.ts'
import {
  addressedLetterPath,
  listAllowedNotificationTypes,
  listClosingOutcomes,
  matterClosingPermission,
  notificationCorrectionPath,
  type PetitionerNotificationTable,
  petitionerLetterPath,
  translateToThai,
} from './notification.ts'

/**
 * Returns the note written when a petition was closed. Returns null if there is no such note, for example because the
 * closing text was saved as a notification to the petitioner instead.
 */
export async function findMatterClosingText({db}: Pick<Deps, 'db'>, {id, state}: MatterTable): Promise<string | null> {
  const last = state === 'closed' ? (await listMatterNotesByKind(db, [id], ['closed', 'reopened'])).at(-1) : undefined
  return last?.kind === 'closed' ? last.words : null
}

/** Joins into one text the latest answer of each referral that the centre has accepted. */
async function loadAcceptedAnswers(db: Reader, matterId: string): Promise<string> {
  const ids = (await listMatterReferrals(db, matterId)).flatMap(({id, state, past}) =>
    state === 'checked' && !past ? id : [],
  )
  const answers = ids.length > 0 ? (await listReferralEntries(db, ids)).filter(({kind}) => kind === 'answer') : []
  const inOrder = answers.toSorted((one, other) => (one.id < other.id ? -1 : 1))
  return [...new Map(inOrder.map(({linkId, words: text}) => [linkId, text])).values()].join('\n')
}

/** Suggests the text of a notification for the matter's current state, for the officer to edit. */
export async function suggestNotificationText(deps: Deps, matter: MatterTable): Promise<string> {
  const {state, agencyId} = matter
  if (state === 'closed') return (await findMatterClosingText(deps, matter)) ?? ''
  if (state === 'checked') return loadAcceptedAnswers(deps.db, matter.id)
  const agency = state === 'sent' && agencyId ? (await loadOfficeNames(deps, deps.db, agencyId)).unit : ''
  return translateToThai(`telling.usual.${state === 'new' || state === 'joined' ? 'ours' : state}`, {agency})
}

export const petitionerNotificationSection: MatterSection = async ({deps, matter, may, t}) => {
  const {db} = deps
  const {id} = matter
  const {toldOn} = getPetitionerResponseTimeline(matter)
  const isOwed = isMatterOpen(matter) && toldOn === null && matter.replyWay !== 'none'
  const [notifications, joined, dueOf] = await Promise.all([
    listPetitionerNotifications(db, [id]),
    listJoinedMatters(db, id),
    isOwed ? loadAnswerDeadlineCalculator(deps) : null,
  ])
  const model = {
    dueOn: dueOf?.(matter) ?? null,
    joined: joined.length,
    told: notifications.map(({id: tellingId, what, way, onDay, helped, noteId, withdrawnOn}) => ({
      what: t(withdrawnOn ? 'matter.kind.mistaken' : `matter.told.${what}`),
      way: t(`matter.replyWay.${way}`),
      onDay,
      helped: helped && t(`matter.helped.${helped}`),
      letter: way === 'letter' ? petitionerLetterPath(id, tellingId) : null,
      copy: way === 'letter' && may.keep && !withdrawnOn ? addressedLetterPath(id, tellingId) : null,
      correct:
        may.keep && !withdrawnOn && (way !== 'page' || what === 'result')
          ? notificationCorrectionPath(id, tellingId)
          : null,
      withdraw: may.keep && !withdrawnOn ? noteWithdrawalPath(id, noteId) : null,
    })),
  }
  const result = notifications.find(({stands}) => stands === 1)
  const isBusy =
    matter.state === 'ours' &&
    ((await listMatterReferrals(db, id)).some(isActiveReferral) || (await loadNextDisputeStep(db, id)) !== null)
  const open = may.keep ? listAvailableForms(matter, may.settle, result, isBusy) : []
  return {
    ...((isOwed || notifications.length > 0) && {aside: {view: 'damrongtham/telling/_panel', model}}),
    ways: open.map(
      ([name, next]): ActionLink => ({name, label: t(`${name}.title`), href: matterSubpath(id, name), next}),
    ),
  }
}

/**
 * Lists the available forms, each with a flag for whether it is the expected next step. `isBusy` means that a referral
 * or consumer dispute is in progress.
 */
function listAvailableForms(
  matter: MatterTable,
  settles: boolean,
  result: PetitionerNotificationTable | undefined,
  isBusy: boolean,
): [string, boolean][] {
  const {state, replyWay, toldOn, outcome} = matter
  const isAtEnd = state === 'checked' || (state === 'closed' && outcome !== 'withdrawn' && outcome !== 'mistaken')
  const owesNotification =
    replyWay !== 'none' && (isAtEnd ? !result : isMatterOpen(matter) && state !== 'new' && toldOn === null)
  const isDone = (state === 'ours' && !isBusy) || (state === 'checked' && !owesNotification)
  const isUnasked = result !== undefined && (result.helped === null || result.helped === 'unreached')
  const all: [string, boolean, boolean][] = [
    ['telling', listAllowedNotificationTypes(matter, result !== undefined).length > 0, owesNotification],
    ['asking', isUnasked, result?.helped === null && result.way !== 'page'],
    [
      'closing',
      listClosingOutcomes(matter).length > 0 && (settles || matterClosingPermission(matter) === 'edit'),
      isDone,
    ],
    ['reopening', state === 'closed' && settles, false],
    ['noting', true, false],
    ['mistake', settles && outcome !== 'mistaken', false],
  ]
  return all.filter(([, isOffered]) => isOffered).map(([name, , next]) => [name, next])
}
