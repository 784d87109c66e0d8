import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalid, invalidField} from '#lib'
import {attachAll} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {type LinkClock, linkClock} from './clock.ts'
import {acts, entryProblems, isOnPaper, mayEnter} from './entry.ts'
import {followAgencies} from './follow.ts'
import {agenciesOf, bodyOf} from './letter.ts'
import type {Entered} from './link.fields.ts'
import {originOf} from './link.store.ts'
import {entrySubject, isSameBody} from './link.ts'
import {enter, lockLink, restand} from './lock.ts'
import type {ActName, LinkTable} from './tables.ts'

type EntryDays = {onDay: Day; dueOn: Day | null; onPaper: boolean}

/**
 * Any word from the agency shows that it has the letter. It gains no time by confirming late; only the centre can enter
 * a later receipt, from a paper that proves it.
 */
function receiptOf(name: ActName, link: LinkTable, {onDay, onPaper}: EntryDays, clock: LinkClock): Partial<LinkTable> {
  if (link.receivedOn !== null) return {}
  const deemedOn = link.countsFrom ?? onDay
  const countsFrom = (name === 'receipt' && onPaper) || onDay < deemedOn ? onDay : deemedOn
  return {receivedOn: name === 'receipt' ? onDay : countsFrom, countsFrom, dueOn: clock.dueAfter(countsFrom)}
}

function changesOf(name: ActName, link: LinkTable, days: EntryDays, clock: LinkClock): Partial<LinkTable> {
  const {onDay, dueOn} = days
  // a paper of an earlier day, entered late, takes no reminder back
  const news = onDay > (link.lastNewsOn ?? '')
  const heard = {...receiptOf(name, link, days, clock), ...(news && {lastNewsOn: onDay, reminders: 0})}
  const reportedOn = link.reportedOn ?? onDay
  const all: Record<ActName, Partial<LinkTable>> = {
    receipt: link.reminders === 0 ? heard : receiptOf(name, link, days, clock),
    progress: heard,
    answer: {...heard, state: 'answered', reportedOn},
    'not-ours': {...heard, state: 'not-ours', reportedOn},
    accepted: {state: 'checked'},
    more: {state: 'sent', dueOn, lastNewsOn: onDay, reminders: 0},
    ended: {state: 'ended'},
    disclosed: {informant: 'needed'},
    revealed: {},
  }
  return all[name]
}

/** Enters what the agency says of a link, or what the centre makes of it. @throws Refusal forbidden, conflict, invalid */
export async function enterAct(
  tx: Tx,
  deps: Deps,
  {id, name, version}: {id: string; name: ActName; version: number | null},
  input: Entered,
  uploads: readonly Upload[] = [],
): Promise<void> {
  const {link, matter} = await lockLink(tx, id)
  const act = acts[name]
  if (!mayEnter(tx.ability, act, link)) throw forbidden()
  if (!act.when(link, await originOf(tx.db, link))) throw conflict('link.problem.overtaken')
  if (version !== null && version !== link.version) throw conflict('link.problem.meanwhile')
  const right = name === 'not-ours' ? bodyOf(await agenciesOf(tx.db, link.unitId, tx.today), input) : null
  // only the centre's words are checked: a refusal would let an agency try names
  const isForAgency = act.by === 'edit' && !act.inner
  const unknown = isForAgency ? (await petitionersWith(tx.db, deps.keys, matter)).filter(isUnknown) : []
  const problems = [
    ...entryProblems(name, link, input, tx.today),
    ...(right?.problems ?? []),
    ...namingProblems({words: input.words}, unknown),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (right?.body && isSameBody(right.body, link)) throw invalidField('agencyId', 'link.problem.itself')
  const clock = await linkClock(deps, tx.db)
  const onPaper = isOnPaper(tx.ability, act, link)
  const onDay = (onPaper || name === 'receipt' ? input.onDay : null) ?? tx.today
  const dueOn = name === 'more' ? (input.dueOn ?? clock.dueAfter(tx.today)) : null
  const accountId = name === 'revealed' ? tx.actor.accountId : null
  const entry = {kind: name, onDay, dueOn, words: input.words, onPaper: Number(onPaper), accountId, ...right?.body}
  const subjectId = await enter(tx, link, entry, changesOf(name, link, {onDay, dueOn, onPaper}, clock))
  if (act.by === 'answer')
    await attachAll(tx, uploads, {subject: entrySubject, subjectId, unitId: link.unitId, sealWith: deps.keys})
  await restand(tx, link.matterId)
  if (name === 'more') await followAgencies(tx)
}
