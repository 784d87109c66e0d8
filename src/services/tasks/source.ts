import {type Action, type Caller, canSome, type Deps, type Subject} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {Task} from './task.ts'

export type CallerWithAccount = Caller & {actor: {accountId: string}}

export type TaskLoader = (deps: Deps, caller: CallerWithAccount) => Promise<Task[]>

export type TaskAudience = (caller: Caller, deps: Pick<Deps, 'config' | 'modules'>) => boolean

/** An obligation that is still open. A source adds what it needs to name the obligation and to find its owner. */
export type Deadline = {dueOn: Day} & Pick<Task, 'dueAt'>

/** Overdue deadlines of one kind, for the briefing. `list` is the message, or its key, that names the list at `href`. */
export type OverdueSummary = {
  count: number
  list: string | Message
  href: string
  lines: {text: Message; note: Message; href: string; count?: number}[]
}

type Result<T> = T[] | Promise<T[]>

export type DeadlineList<Row extends Deadline = Deadline> = {
  /** The rules whose deadlines this source presents. The compliance module presents those of all other rules. */
  rules?: readonly string[]
  /** Lists the open deadlines of the whole office, without checking permissions. The result should be cached. */
  list(deps: Deps): Promise<readonly Row[]>
  /** Selects the deadlines that the user owes or must chase, and returns one task for each. */
  toTasks(deps: Deps, caller: CallerWithAccount, open: readonly Row[]): Result<Task>
  /** Summarises the overdue deadlines that the user may read, whoever owes them. */
  summariseOverdue?(deps: Deps, caller: Caller, overdue: readonly Row[]): Result<OverdueSummary>
}

/**
 * A provider of tasks. `concerns` only avoids running `read` for users who cannot have such tasks. It is not a
 * permission check: `read` itself must return nothing for those users.
 */
export type TaskSource = {concerns: TaskAudience; read: TaskLoader; deadlines?: DeadlineList}

export const defineTaskSource = (concerns: TaskAudience, read: TaskLoader): TaskSource => ({concerns, read})

export const allUsersAudience: TaskAudience = () => true

export const allOfficialsAudience: TaskAudience = ({actor}) => actor.officialId !== null

export function audienceWithPermission<S extends Subject>(action: Action<S>, subject: S): TaskAudience {
  return ({ability}) => canSome(ability, action, subject)
}

export function combineTaskAudiences(...groups: TaskAudience[]): TaskAudience {
  return (caller, deps) => groups.some((concerns) => concerns(caller, deps))
}

declare module '#core' {
  interface Module {
    /** The module's task sources. Tasks of equal rank appear in this order. */
    tasks?: TaskSource[]
    /** Hides the details of the module's tasks in notifications, which then say only that something is waiting. */
    discreet?: true
  }
}
