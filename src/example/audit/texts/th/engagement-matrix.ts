import type {MatrixRowContent} from '#modules/audit/fieldwork/matrix/tables.ts'

export const matrix = {
  /** The starting rows of the library are in Thai, so the Thai example uses them unchanged. */
  rewordStartingRow: (_id: string): Partial<MatrixRowContent> => ({}),
  omitReferenceToFinding: (result: string) => result.replace(' รายละเอียดตามข้อตรวจพบ', ''),
  untested: 'ยังไม่มีสัญญาที่พ้นระยะเวลารับประกันความชำรุดบกพร่องในช่วงที่ตรวจ',
}
