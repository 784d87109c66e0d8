import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {lockDocket} from '../docket/lock.ts'
import {stepContext} from '../step/step-write.ts'
import {docketsWithMembers} from './follow.store.ts'
import {followMembers} from './follow.ts'

/** The administrator reads jobs: this one shows no progress and no count, and runs every night alike. */
export const followNightly: JobRunner = async (deps, {caller, signal}) => {
  for (const id of await docketsWithMembers(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => followMembers(tx, stepContext(tx, deps, await lockDocket(tx, id))))
  }
  return {}
}
