import {firstDaysIn, type RecordSource} from '#services/settings'

/**
 * The records begin when HR first names who is responsible, or with an earlier breach. Activities do not count, as
 * those of past years are entered without the breaches of that time; nor do questions, which HR does not enter.
 */
export const ethicsRecordSource: RecordSource = {
  setting: 'records.ethics',
  async firstDays(db) {
    const [firstUse] = await firstDaysIn(db.selectFrom('ethicsYear'), 'recordedAt')
    const breaches = await firstDaysIn(db.selectFrom('ethicsBreach').where('retractedOn', 'is', null), 'orderedOn')
    // Later days are left out, so that a quiet year does not make the first use look like an entry made afterwards.
    return firstUse ? [...breaches.filter((day) => day < firstUse), firstUse] : breaches
  },
}
