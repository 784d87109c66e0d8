// What people can enter on a link: who, when, and with which fields.

import {type Ability, can} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import type {MatterTable} from '../matter/tables.ts'
import type {Entered} from './link.fields.ts'
import {isLive, isWithAgency, linkSubject, mayBeNamed, namesInformant} from './link.ts'
import type {ActName, EntryTable, LinkTable} from './tables.ts'

export type Act = {
  /** What the agency does (`answer`), the centre may enter from its letter. */
  by: 'answer' | 'edit' | 'settle'
  when(link: LinkTable, origin: MatterTable): boolean
  words?: 'required' | 'optional'
  /** The agency is not shown it. */
  inner?: true
  /** The centre states the date of its own act. */
  isDated?: true
}

const isSent = ({state}: LinkTable) => state === 'sent'

export const acts: Record<ActName, Act> = {
  receipt: {by: 'answer', when: (link) => isSent(link) && link.receivedOn === null},
  answer: {by: 'answer', when: isSent, words: 'required'},
  progress: {by: 'answer', when: isSent, words: 'required'},
  'not-ours': {by: 'answer', when: isSent, words: 'required'},
  accepted: {by: 'edit', when: ({state}) => state === 'answered', words: 'optional', isDated: true},
  more: {by: 'edit', when: ({state}) => state === 'answered' || state === 'not-ours', words: 'required', isDated: true},
  reminded: {by: 'edit', when: isWithAgency, words: 'required', inner: true, isDated: true},
  ended: {by: 'edit', when: (link) => isLive(link) && link.state !== 'answered', words: 'required', isDated: true},
  disclosed: {
    by: 'settle',
    when: (link, origin) => isWithAgency(link) && mayBeNamed(origin) && !namesInformant(link, origin),
    words: 'required',
    inner: true,
  },
  revealed: {
    by: 'edit',
    when: (link, origin) => isLive(link) && namesInformant(link, origin),
    words: 'required',
    inner: true,
  },
}

export const actNames = Object.keys(acts) as ActName[]

export const mayEnter = (ability: Ability, {by}: Act, link: LinkTable): boolean =>
  can(ability, by, linkSubject, link) || (by === 'answer' && can(ability, 'edit', linkSubject, link))

export const isOnPaper = (ability: Ability, {by}: Act, link: LinkTable): boolean =>
  by === 'answer' && can(ability, 'edit', linkSubject, link)

export const isAct = (kind: string): kind is ActName => kind in acts

/**
 * How this reader can put an entry right. Each side corrects only what it typed, an agency only while the centre has not
 * checked its answer; the centre withdraws either's. A look at the informant, a numbered reminder and a merger stay.
 */
export function allowedCorrections(ability: Ability, link: LinkTable, entry: EntryTable, all: readonly EntryTable[]) {
  const {kind, onPaper} = entry
  const isCentre = can(ability, 'edit', linkSubject, link)
  if (!isAct(kind) || kind === 'revealed') return {correct: false, withdraw: isCentre && kind.startsWith('matter-')}
  const {by} = acts[kind]
  if (by !== 'answer')
    return {correct: can(ability, by, linkSubject, link), withdraw: can(ability, by, linkSubject, link)}
  if (isCentre) return {correct: onPaper === 1, withdraw: true}
  const isChecked = !isLive(link) || all.some((later) => later.kind === 'more' && later.id > entry.id)
  const isOwn = onPaper === 0 && !isChecked && can(ability, 'answer', linkSubject, link)
  return {correct: isOwn, withdraw: isOwn}
}

export function entryProblems(
  name: ActName,
  link: LinkTable,
  {onDay, dueOn, words: text}: Entered,
  today: Day,
): Problem[] {
  const answeredOn = name === 'accepted' || name === 'more' ? link.reportedOn : null
  const earliest = answeredOn ?? (name === 'reminded' ? null : link.receivedOn) ?? link.sentOn ?? today
  const found: [string, boolean, string, Day?][] = [
    ['words', acts[name].words === 'required' && text === null, 'form.required'],
    ['onDay', onDay !== null && onDay > today, 'link.problem.notYet'],
    ['onDay', onDay !== null && onDay < earliest, 'link.problem.tooEarly', earliest],
    ['dueOn', dueOn !== null && dueOn <= (onDay ?? today), 'link.problem.passed'],
  ]
  return found.flatMap(([field, is, key, day]) => (is ? [{field, message: {key, ...(day && {values: {day}})}}] : []))
}
