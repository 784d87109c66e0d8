import type {RouteAccess, TestAccountName} from '../addresses.ts'

const keeps: RouteAccess = ['hr-head', 'hr-officer']
const follows: RouteAccess = ['hr-head', 'hr-officer', 'agency-clerk', 'unit-head']
const knowsScores: RouteAccess = ['hr-head', 'hr-officer', 'governor']
const screens: RouteAccess = ['hr-head', 'hr-officer', 'secretary']

/**
 * Returns who may open each route that covers all forms of an appraisal round. `officials` are the accounts linked to
 * an official, which see the published top ratings.
 */
export function buildCalibrationRouteAccess(officials: readonly TestAccountName[]): Record<string, RouteAccess> {
  return {
    'GET /appraisal/progress': follows,
    'GET /appraisal/waiting': follows,
    'GET /appraisal/waiting/export': follows,
    'GET /appraisal/waiting/export.xlsx': follows,
    'POST /appraisal/waiting/export': follows,
    'GET /appraisal/waiting/signed': follows,
    'POST /appraisal/waiting/signed': follows,
    'POST /appraisal/rounds/:id/reminders/:step': keeps,
    'GET /appraisal/calibration': knowsScores,
    'GET /appraisal/calibration/export.xlsx': knowsScores,
    // The page is empty for a secretary whose committee screens no round.
    'GET /appraisal/scores': ['hr-head', 'hr-officer', 'governor', 'secretary'],
    'GET /appraisal/scores/export': knowsScores,
    'GET /appraisal/scores/export.xlsx': knowsScores,
    'POST /appraisal/scores/export': knowsScores,
    'GET /appraisal/rounds/:id/screening': keeps,
    'POST /appraisal/rounds/:id/screening': keeps,
    'GET /appraisal/rounds/:id/opinions': screens,
    'POST /appraisal/rounds/:id/opinions': screens,
    'GET /appraisal/rounds/:id/opinions/:opinion/withdrawal': screens,
    'POST /appraisal/rounds/:id/opinions/:opinion/withdrawal': screens,
    'GET /appraisal/rounds/:id/opinions/:opinion/answer': keeps,
    'POST /appraisal/rounds/:id/opinions/:opinion/answer': keeps,
    'GET /appraisal/honours': [...officials, 'governor', 'deputy-governor'],
    'GET /appraisal/rounds/:id/honours': keeps,
    'POST /appraisal/rounds/:id/honours': keeps,
    'GET /appraisal/rounds/:id/honours/print': [...officials, 'governor', 'deputy-governor'],
  }
}
