import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalid, invalidField} from '#lib'
import {attachAll} from '#services/files'
import type {Upload} from '#web'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {linkClock} from './clock.ts'
import {changesOf} from './course.ts'
import {acts, entryProblems, isOnPaper, mayEnter} from './entry.ts'
import {followAgencies} from './follow.ts'
import {agenciesOf, bodyOf} from './letter.ts'
import type {Entered} from './link.fields.ts'
import {originOf} from './link.store.ts'
import {entrySubject, isSameBody} from './link.ts'
import {enter, lockLink, restand} from './lock.ts'
import type {ActName} from './tables.ts'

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
  const letter = (onPaper && input.letter) || null
  const entry = {
    kind: name,
    letter,
    onDay,
    dueOn,
    words: input.words,
    onPaper: Number(onPaper),
    accountId,
    ...right?.body,
  }
  const subjectId = await enter(tx, link, entry, changesOf(name, link, {onDay, dueOn, onPaper}, clock))
  if (act.by === 'answer')
    await attachAll(tx, uploads, {subject: entrySubject, subjectId, unitId: link.unitId, sealWith: deps.keys})
  await restand(tx, link.matterId)
  if (name === 'more') await followAgencies(tx)
}
