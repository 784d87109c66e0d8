import type {RouteAccess, TestAccountName} from '../addresses.ts'

export const dutyEditorAccounts: TestAccountName[] = ['hr-head', 'hr-officer', 'control-secretary', 'privacy-officer']
/** The accounts that may read the yearly duties: all that hold a role in the province. */
export const dutyReaderAccounts: TestAccountName[] = [
  ...dutyEditorAccounts,
  ...(['governor', 'deputy-governor', 'front-office', 'head-of-office', 'agency-clerk', 'secretary'] as const),
  ...(['chief-auditor', 'auditor', 'auditor-2', 'unit-head', 'unit-contact'] as const),
  ...(['centre-head', 'centre-officer', 'district-contact'] as const),
]

export const buildFormAccess = (path: string, names: string[], may: RouteAccess): Record<string, RouteAccess> =>
  Object.fromEntries(names.flatMap((name) => ['GET', 'POST'].map((method) => [`${method} ${path}/${name}`, may])))

export const dutyRouteAccess: Record<string, RouteAccess> = {
  'GET /duties': dutyReaderAccounts,
  'GET /duties/late': dutyReaderAccounts,
  'GET /duties/late/export.xlsx': dutyReaderAccounts,
  'GET /duties/items': dutyReaderAccounts,
  'GET /duties/items/export.xlsx': dutyReaderAccounts,
  'GET /duties/calendar': 'everybody',
  'GET /duties/years/:id': dutyReaderAccounts,
  'GET /duties/years/:id/print': dutyReaderAccounts,
  ...buildFormAccess('/duties/years', ['new'], dutyEditorAccounts),
  ...buildFormAccess(
    '/duties/years/:id',
    ['owners', 'list', 'item', 'closing', 'reopening', 'removal'],
    dutyEditorAccounts,
  ),
  ...buildFormAccess('/duties/years/:id', ['workbook', 'workbook/:table', 'source'], dutyEditorAccounts),
  'GET /duties/years/:id/workbook/example.xlsx': dutyEditorAccounts,
  // Any user can be made responsible for a checklist item of a yearly duty, so the item's routes are open to everybody.
  'GET /duties/items/:id': 'everybody',
  'GET /duties/evidence/:id': 'everybody',
  ...buildFormAccess(
    '/duties/items/:id',
    ['answer', 'file', 'link', 'page', 'reopening', 'withdrawal/:evidence'],
    'everybody',
  ),
  ...buildFormAccess('/duties/items/:id', ['edit', 'waiver', 'wording', 'removal'], dutyEditorAccounts),
}
