import type {Column} from '#lib/tables'

/** Only the total is read, since offices write the two parts now out of 100 and now out of their weight. */
export const scoreColumn: Column = {
  field: 'score',
  heading: 'คะแนนรวม',
  also: ['รวมคะแนน', 'คะแนนประเมิน', 'คะแนนการประเมิน'],
  fallback: ['คะแนน', 'รวม'],
  kind: 'number',
  places: 2,
  needed: true,
}
