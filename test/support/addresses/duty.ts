import type {May, Who} from '../addresses.ts'

export const keepsDuties: Who[] = ['hr-head', 'hr-officer', 'control-secretary', 'privacy-officer']
/** The accounts that may read the yearly duties: all that hold a role in the province. */
export const readsDuties: Who[] = [
  ...keepsDuties,
  ...(['governor', 'deputy-governor', 'front-office', 'head-of-office', 'agency-clerk', 'secretary'] as const),
  ...(['chief-auditor', 'auditor', 'auditor-2', 'unit-head', 'unit-contact'] as const),
  ...(['centre-head', 'centre-officer', 'district-contact'] as const),
]

export const formsAt = (path: string, names: string[], may: May): Record<string, May> =>
  Object.fromEntries(names.flatMap((name) => ['GET', 'POST'].map((method) => [`${method} ${path}/${name}`, may])))

export const dutyAddresses: Record<string, May> = {
  'GET /duties': readsDuties,
  'GET /duties/late': readsDuties,
  'GET /duties/calendar': 'everybody',
  'GET /duties/years/:id': readsDuties,
  'GET /duties/years/:id/print': readsDuties,
  ...formsAt('/duties/years', ['new'], keepsDuties),
  ...formsAt('/duties/years/:id', ['owners', 'list', 'item', 'closing', 'reopening', 'removal'], keepsDuties),
  ...formsAt('/duties/years/:id', ['workbook', 'workbook/:table', 'source'], keepsDuties),
  'GET /duties/years/:id/workbook/example.xlsx': keepsDuties,
  // Any user can be the owner of an item.
  'GET /duties/items/:id': 'everybody',
  'GET /duties/evidence/:id': 'everybody',
  ...formsAt('/duties/items/:id', ['answer', 'file', 'link', 'page', 'reopening', 'withdrawal/:evidence'], 'everybody'),
  ...formsAt('/duties/items/:id', ['edit', 'waiver', 'wording', 'removal'], keepsDuties),
}
