// Tests replay each request as a user with the same role in another agency, and expect 403 or 404. This file lists the
// exceptions.

/**
 * A user from another agency may submit these forms too. They touch no existing record, and only create one for that
 * user or that user's own agency.
 */
const createOwnRecord = ['POST /duties/ethics/questions/new', 'POST /personnel/leave/totals/:half/statement']

/**
 * Import forms, which store the uploaded spreadsheet, and the grid of leave forms. They match their rows only against
 * records of the user's own agency.
 */
const importIntoOwnAgency = [
  'POST /personnel/imports',
  'POST /personnel/leave/grid',
  'POST /personnel/leave/totals/:half/import',
  'POST /personnel/liaison/comparisons/new',
  'POST /personnel/officials/contracts/import',
  'POST /personnel/positions/imports',
]

/**
 * These pages and exports list only records that the requesting user may read. Their URL parameters name a period, such
 * as a year, so they cannot point to another agency's record.
 */
const listOwnAgency = [
  'GET /compliance/years/:year',
  'GET /compliance/years/:year/removed',
  'GET /compliance/years/:year/statement/print',
  'GET /personnel/leave/totals/:half',
  'GET /personnel/leave/totals/:half/export.xlsx',
  'GET /personnel/leave/totals/:half/import',
  'GET /personnel/leave/totals/:half/import/example.xlsx',
  'GET /personnel/leave/totals/:half/statement',
  'POST /appraisal/waiting/export',
  'POST /personnel/officials/movements/export',
  'POST /personnel/officials/workbook/export',
  'POST /personnel/officials/export',
]

/** The province publishes these records to all agencies. */
const published = [
  'GET /appraisal/rounds/:id',
  'GET /appraisal/rounds/:id/honours/print',
  'GET /appraisal/rounds/:id/print',
  'GET /audit/charter/:id/print',
  'GET /audit/plans/:id',
  'GET /compliance/rules/:authority/:rule',
  'GET /duties/development/courses/:id',
  'GET /duties/ethics/years/:id/plan',
  'GET /duties/ethics/years/:id/report',
  'GET /duties/evidence/:id',
  'GET /duties/items/:id',
  'GET /duties/years/:id',
  'GET /duties/years/:id/pmqa/print',
  'GET /duties/years/:id/print',
  'GET /help/:name',
  'GET /integrity/gift-policies/:id/print',
  'GET /personnel/units/:id',
  // Access to a file depends on the record that it is attached to, and that record may be published to all agencies.
  'GET /files/:id',
]

/** The routes that a user of another agency may legitimately use. They are not replayed as such a user. */
export const routesOpenAcrossAgencies = new Set([
  ...createOwnRecord,
  ...importIntoOwnAgency,
  ...listOwnAgency,
  ...published,
])

/**
 * Forms that every agency may open, and in which a field selects the unit or the people. When replayed by a user of
 * another agency, they are rejected as invalid (422) or outdated (409), and must write nothing.
 */
export const routesValidatingAgencyInForm = new Set([
  'POST /agreements',
  'POST /agreements/renewal',
  'POST /duties/development/courses/:id/participants',
  'POST /duties/development/courses/selection',
  'POST /personnel/officials',
  'POST /personnel/officials/selection',
  'POST /personnel/positions',
])
