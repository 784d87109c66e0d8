import type {Ability} from '../../platform/access/ability.ts'
import type {Reader} from '../../platform/db/database.ts'
import {mattersFor} from '../list/list.store.ts'

export const joinedTo = (db: Reader, ability: Ability, id: string) =>
  mattersFor(db, ability, 'know').where('joinedToId', '=', id).orderBy('id').execute()

export const mattersAbout = (db: Reader, ability: Ability, id: string) =>
  mattersFor(db, ability, 'know').where('aboutId', '=', id).orderBy('id').execute()

export const knownAs = (db: Reader, ability: Ability, ids: readonly string[]) =>
  ids.length === 0 ? Promise.resolve([]) : mattersFor(db, ability, 'know').where('id', 'in', ids).execute()
