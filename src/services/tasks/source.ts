import {type Action, type Caller, canSome, type Deps, type Subject} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {Task} from './task.ts'

export type CallerWithAccount = Caller & {actor: {accountId: string}}

export type TaskLoader = (deps: Deps, caller: CallerWithAccount) => Promise<Task[]>

type TaskAudience = (caller: Caller, deps: Pick<Deps, 'config' | 'modules'>) => boolean

/**
 * A provider of tasks. `concerns` only avoids running `read` for users who cannot have such tasks. It is not a
 * permission check: `read` itself must return nothing for those users.
 */
export type TaskSource = {concerns: TaskAudience; read: TaskLoader}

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
    /** Loads the module's panels for the JSON version of the home page. Called for every user. */
    firstPage?(deps: Deps, caller: Caller, lang: Lang): Promise<Panel[]>
  }
}
