import type {Deps, Reader} from '#core'
import {officeNames} from '#services/approvals'
import {disputeAwaits} from '../consumer/under-way.ts'
import {below} from '../desk/matter-form.ts'
import {entriesOf, linksOf} from '../link/link.store.ts'
import {isLive} from '../link/link.ts'
import {answerClock, isOpen, noteWithdrawalPath} from '../matter/matter.ts'
import type {ActionLink, Section} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {answerDeadline} from './deadline.ts'
import {joinedTo, notesOfKind, tellingsOf} from './telling.store.ts'
import {closedBy, copyPath, correctionPath, endsOf, letterPath, type TellingTable, tellable, thai} from './telling.ts'

/**
 * Returns the closing note of a closed matter, or null if there is none, as when the closing text was recorded as a
 * notification.
 */
export async function closingText({db}: Pick<Deps, 'db'>, {id, state}: MatterTable): Promise<string | null> {
  const last = state === 'closed' ? (await notesOfKind(db, [id], ['closed', 'reopened'])).at(-1) : undefined
  return last?.kind === 'closed' ? last.words : null
}

/** Joins into one text the latest answer of each referral that the centre has accepted. */
async function checkedAnswers(db: Reader, matterId: string): Promise<string> {
  const ids = (await linksOf(db, matterId)).flatMap(({id, state, past}) => (state === 'checked' && !past ? id : []))
  const answers = ids.length > 0 ? (await entriesOf(db, ids)).filter(({kind}) => kind === 'answer') : []
  const inOrder = answers.toSorted((one, other) => (one.id < other.id ? -1 : 1))
  return [...new Map(inOrder.map(({linkId, words: text}) => [linkId, text])).values()].join('\n')
}

/** Suggests the text of a notification for the matter's current state, for the officer to edit. */
export async function usualText(deps: Deps, matter: MatterTable): Promise<string> {
  const {state, agencyId} = matter
  if (state === 'closed') return (await closingText(deps, matter)) ?? ''
  if (state === 'checked') return checkedAnswers(deps.db, matter.id)
  const agency = state === 'sent' && agencyId ? (await officeNames(deps, deps.db, agencyId)).unit : ''
  return thai(`telling.usual.${state === 'new' || state === 'joined' ? 'ours' : state}`, {agency})
}

export const tellingSection: Section = async ({deps, matter, may, t}) => {
  const {db} = deps
  const {id} = matter
  const {toldOn} = answerClock(matter)
  const isOwed = isOpen(matter) && toldOn === null && matter.replyWay !== 'none'
  const [told, joined, dueOf] = await Promise.all([
    tellingsOf(db, [id]),
    joinedTo(db, id),
    isOwed ? answerDeadline(deps) : null,
  ])
  const model = {
    dueOn: dueOf?.(matter) ?? null,
    joined: joined.length,
    told: told.map(({id: tellingId, what, way, onDay, helped, noteId, withdrawnOn}) => ({
      what: t(withdrawnOn ? 'matter.kind.mistaken' : `matter.told.${what}`),
      way: t(`matter.replyWay.${way}`),
      onDay,
      helped: helped && t(`matter.helped.${helped}`),
      letter: way === 'letter' ? letterPath(id, tellingId) : null,
      copy: way === 'letter' && may.keep && !withdrawnOn ? copyPath(id, tellingId) : null,
      correct: may.keep && !withdrawnOn && (way !== 'page' || what === 'result') ? correctionPath(id, tellingId) : null,
      withdraw: may.keep && !withdrawnOn ? noteWithdrawalPath(id, noteId) : null,
    })),
  }
  const result = told.find(({stands}) => stands === 1)
  const isBusy =
    matter.state === 'ours' && ((await linksOf(db, id)).some(isLive) || (await disputeAwaits(db, id)) !== null)
  const open = may.keep ? tellingActionsOf(matter, may.settle, result, isBusy) : []
  return {
    ...((isOwed || told.length > 0) && {aside: {view: 'damrongtham/telling/_panel', model}}),
    ways: open.map(([name, next]): ActionLink => ({name, label: t(`${name}.title`), href: below(id, name), next})),
  }
}

/**
 * Lists the available forms, each with a flag for whether it is the expected next step. `isBusy` means that a referral
 * or consumer dispute is in progress.
 */
function tellingActionsOf(
  matter: MatterTable,
  settles: boolean,
  result: TellingTable | undefined,
  isBusy: boolean,
): [string, boolean][] {
  const {state, replyWay, toldOn, outcome} = matter
  const isAtEnd = state === 'checked' || (state === 'closed' && outcome !== 'withdrawn' && outcome !== 'mistaken')
  const owesWord = replyWay !== 'none' && (isAtEnd ? !result : isOpen(matter) && state !== 'new' && toldOn === null)
  const isDone = (state === 'ours' && !isBusy) || (state === 'checked' && !owesWord)
  const isUnasked = result !== undefined && (result.helped === null || result.helped === 'unreached')
  const all: [string, boolean, boolean][] = [
    ['telling', tellable(matter, result !== undefined).length > 0, owesWord],
    ['asking', isUnasked, result?.helped === null && result.way !== 'page'],
    ['closing', endsOf(matter).length > 0 && (settles || closedBy(matter) === 'edit'), isDone],
    ['reopening', state === 'closed' && settles, false],
    ['noting', true, false],
    ['mistake', settles && outcome !== 'mistaken', false],
  ]
  return all.filter(([, isOffered]) => isOffered).map(([name, , next]) => [name, next])
}
