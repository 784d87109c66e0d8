import type {WayBack} from './way-back.ts'

export const personnelWaysBack: Record<string, WayBack> = {
  unit: ['/personnel/units/:id/naming', '/personnel/units/:id/mistake'],
  unit_state: ['/personnel/units/:id/naming', '/personnel/units/:id/mistake'],
  position: ['/personnel/positions/:id/change', '/personnel/positions/:id/mistake'],
  position_state: ['/personnel/positions/:id/change', '/personnel/positions/:id/mistake'],
  position_import: {derived: 'It is the preview of a workbook; the posts that came of it are corrected as posts.'},
  official: ['/personnel/officials/:id/correction', '/personnel/imports/:id/reversal'],
  official_posting: [
    '/personnel/officials/:id/changes/:row/withdrawal',
    '/personnel/officials/:id/correction',
    '/personnel/officials/:id/forthcoming/:row/withdrawal',
    '/personnel/orders/:id/correction/lines/:line/change',
  ],
  official_salary: [
    '/personnel/officials/:id/changes/:row/withdrawal',
    '/personnel/officials/:id/correction',
    '/personnel/officials/:id/forthcoming/:row/withdrawal',
    '/personnel/orders/:id/correction/lines/:line/change',
  ],
  official_status: [
    '/personnel/officials/:id/changes/:row/withdrawal',
    '/personnel/officials/:id/correction',
    '/personnel/officials/:id/forthcoming/:row/withdrawal',
    '/personnel/orders/:id/correction/lines/:line/change',
  ],
  official_entry: [
    '/personnel/officials/:id/entries/:kind/:entry/correction',
    '/personnel/officials/:id/entries/:kind/:entry/removal',
  ],
  official_circumstance_past: {derived: 'It keeps what a file said before it was changed.'},
  former_file: {
    derived: 'It notes that a file ended. A voided file is entered anew; a merger is final, and is previewed for that.',
  },
  official_trigram: {derived: 'It is the search index of the files.'},
  official_certification: ['/personnel/officials/:id/certifications/:row/withdrawal'],
  correction_request: ['/personnel/correction-requests/:id/answer', '/personnel/correction-requests/:id/reopening'],
  certificate: ['/personnel/certificates/:id/issue', '/personnel/certificates/:id/withdrawal'],
  personnel_order: [
    '/personnel/orders/:id/heading',
    '/personnel/orders/:id/discard',
    '/personnel/orders/:id/correction',
    '/decisions/:id/mistake',
  ],
  personnel_order_line: [
    '/personnel/orders/:id/lines/:line/change',
    '/personnel/orders/:id/lines/:line/removal',
    '/personnel/orders/:id/correction/lines/:line/change',
    '/personnel/orders/:id/correction/lines/:line/removal',
  ],
  import: ['/personnel/imports/:id/removal', '/personnel/imports/:id/reversal'],
  import_row: {derived: 'A job reads it from the file, and reverses it with its import.'},
  comparison: ['/personnel/liaison/comparisons/:id/removal', '/personnel/liaison/comparisons/:id/withdrawal'],
  difference: ['/personnel/liaison/keying/differences', '/personnel/liaison/comparisons/:id/withdrawal'],
  keyed_line: ['/personnel/liaison/keying/orders/:id'],
  commission_letter: [
    '/personnel/liaison/letters/:id/change',
    '/personnel/liaison/letters/:id/answer',
    '/personnel/liaison/letters/:id/withdrawal',
  ],
}
