import {type Reader, type RecordedEvent, readInBatches} from '#core'
import {entryKinds} from './entry-kind.ts'

const exclusiveKinds = entryKinds.filter(({exclusive}) => exclusive).map(({name}) => name)

/**
 * Loads the dates of the officials' valid entries, in the order of recording.
 * `isNarrowed` leaves out the entries that cannot be in conflict as they are stored, which are nearly all.
 */
export async function loadEntryDates(db: Reader, officialIds: string[], isNarrowed = false) {
  const rows = await db
    .selectFrom('officialEntry')
    .innerJoin('official', 'official.id', 'officialEntry.officialId')
    .select(['officialId', 'birthDate', 'entryId', 'kind', 'validFrom', 'validTo'])
    .where('officialId', 'in', officialIds)
    .where('supersededAt', 'is', null)
    .$if(isNarrowed, (query) =>
      query.where(({eb, or, ref}) =>
        or([
          eb('kind', 'in', exclusiveKinds),
          eb('validTo', '<', ref('validFrom')),
          eb('validTo', '<', ref('birthDate')),
          eb('validFrom', '<', ref('birthDate')),
        ]),
      ),
    )
    .orderBy('officialEntry.id')
    .execute()
  return [...Map.groupBy(rows, ({officialId}) => officialId)].map(([id, entries]) => ({
    id,
    birthDate: entries[0]?.birthDate ?? '',
    entries,
  }))
}

export async function listOfficialsOfEntries(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const rows = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (ids) =>
    db.selectFrom('officialEntry').select('officialId').where('entryId', 'in', ids),
  )
  return rows.map(({officialId}) => officialId)
}
