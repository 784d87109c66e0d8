import type {MatrixRowContent} from '#modules/audit/fieldwork/matrix/tables.ts'

export const matrix = {
  /**
   * Lets each language translate the built-in rows of the risk and control library. They are already in Thai, so the
   * Thai example changes nothing.
   */
  rewordStartingRow: (_id: string): Partial<MatrixRowContent> => ({}),
  omitReferenceToFinding: (result: string) => result.replace(' รายละเอียดตามข้อตรวจพบ', ''),
  untested: 'ยังไม่มีสัญญาที่พ้นระยะเวลารับประกันความชำรุดบกพร่องในช่วงที่ตรวจ',
}
