// Reads a task or a letter for its page, as its owner or as somebody of the committee.
import {type Ability, can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {holdersOver} from '#services/dispatch'
import {filesFor} from '#services/files'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {itemById} from '../agenda/papers.store.ts'
import {isDiscreet} from '../follow-up/follow-up.ts'
import {projectSubject} from '../oversight/oversight.ts'
import {visibleTask} from '../register/register.store.ts'
import {decidedIn} from '../resolution/decided.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {LetterRead, TaskRead} from './assignment.page.ts'
import {
  type AssignedTask,
  accountsOfOfficial,
  ownLetter,
  ownTask,
  resolutionText,
  taskById,
  visibleLetter,
} from './assignment.store.ts'
import {letterSubject, taskSubject, unitRoles} from './assignment.ts'

type Person = {accountId: string | null; name: string}

/** Each is asked with his own permissions, because a secret or a recusal may keep it from him. */
async function whoFinds(deps: Deps, people: readonly Person[], find: (ability: Ability) => Promise<unknown>) {
  const names: string[] = []
  for (const {accountId, name} of people) {
    const actor = await actorOfAccount(deps.db, accountId ?? '', deps.clock.today())
    if (actor && (await find(await deps.abilityOf(actor)))) names.push(name)
  }
  return names
}

async function reachedByTask(deps: Deps, {id, ownerUnitId, ownerOfficialId}: AssignedTask): Promise<string[]> {
  const people = [
    ...(ownerUnitId ? await holdersOver(deps, [...unitRoles], ownerUnitId) : []),
    ...(ownerOfficialId ? await accountsOfOfficial(deps.db, ownerOfficialId) : []),
  ]
  return whoFinds(deps, people, (ability) => ownTask(deps.db, ability, id))
}

/** An owner reads the resolution only if it is open and about nobody in particular. */
async function resolutionFor({db}: Deps, task: AssignedTask, readsRecord: boolean, t: Translate) {
  const item = await itemById(db, task.itemId)
  const isGeneral = item.secrecy === 'open' && !isDiscreet(item) && (await partiesOf(db, [item.id])).length === 0
  if (!readsRecord && !isGeneral) return null
  return {title: item.title, text: decidedIn(await resolutionText(db, task.resolutionId), t)}
}

/** @throws Refusal not-found */
export async function readTask(deps: Deps, ability: Ability, id: string, t: Translate): Promise<TaskRead> {
  const {db} = deps
  const own = await ownTask(db, ability, id)
  const readsRecord = (await visibleTask(db, ability, id)) !== undefined
  const task = own ?? (readsRecord ? await taskById(db, id) : undefined)
  if (!task) throw notFound()
  return {
    task,
    isOwner: own !== undefined,
    readsRecord,
    resolution: await resolutionFor(deps, task, readsRecord, t),
    reached: can(ability, 'edit', resolutionSubject, task) ? await reachedByTask(deps, task) : null,
    files: await filesFor(deps, taskSubject, id, t),
  }
}

/** @throws Refusal not-found */
export async function readLetter(deps: Deps, ability: Ability, id: string, t: Translate): Promise<LetterRead> {
  const own = await ownLetter(deps.db, ability, id)
  const inProject = await visibleLetter(deps.db, ability, id)
  const letter = own ?? inProject
  if (!letter) throw notFound()
  const canEdit = can(ability, 'edit', projectSubject, letter)
  const {ownerUnitId} = letter
  const people = canEdit && ownerUnitId ? await holdersOver(deps, [...unitRoles, 'governor'], ownerUnitId) : []
  return {
    letter,
    isOwner: own !== undefined,
    readsRecord: inProject !== undefined,
    reached: canEdit ? await whoFinds(deps, people, (theirs) => ownLetter(deps.db, theirs, id)) : null,
    files: await filesFor(deps, letterSubject, id, t),
  }
}
