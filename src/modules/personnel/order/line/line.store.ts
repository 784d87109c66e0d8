// Whom and what a new line of an order may name.
import {type Ability, can, type Deps, type Reader} from '#core'
import {fullName} from '#thai'
import {officialsToCorrect} from '../../official/list/list.read.ts'
import {visibleOfficial} from '../../official/official-file.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {Dated} from '../../tables.ts'
import {directoryFor} from '../../unit/unit-directory.ts'

/** An official, if the reader may add him to an order. */
export async function officialToOrder(db: Reader, ability: Ability, id: string): Promise<OfficialRow | null> {
  const row = await visibleOfficial(db, ability, id)
  return row && can(ability, 'correct', 'Official', row) ? row : null
}

const offered = 20

/** The choices for a new line: officials found by part of a name, or the one with this id, and all open units. */
export async function readFound({db}: Deps, ability: Ability, q: string, id: string | null = null) {
  const directory = await directoryFor(db, ability)
  const named = id === null ? null : await officialToOrder(db, ability, id)
  const rows = named ? [{...named, name: fullName(named)}] : await officialsToCorrect(db, ability, q, offered)
  return {
    q,
    officials: rows.map((row) => ({
      value: row.id,
      label: [row.name, row.positionTitle, directory.get(row.unitId)?.label].filter(Boolean).join(' · '),
    })),
    units: [...directory.values()].filter(({closedOn}) => closedOn === null).map(({id, label}) => ({value: id, label})),
  }
}

/** The dated rows of an order bear the ids of its line. */
export const isWrittenByOrder = async (db: Reader, {id, officialId}: Dated): Promise<boolean> =>
  Boolean(
    await db
      .selectFrom('personnelOrderLine')
      .select('id')
      .where('officialId', '=', officialId)
      .where((where) => where.or({id, backId: id}))
      .executeTakeFirst(),
  )
