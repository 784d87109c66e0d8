import type {TableCorrectionMethod} from './corrected-by.ts'

const docket = '/integrity/dockets/:id'

/**
 * The correction forms for each table of the integrity module. `test/modules/integrity/step/every-step.http.test.ts` tests
 * the forms of `docket_step` with every step type.
 */
export const integrityCorrections: Record<string, TableCorrectionMethod> = {
  docket: [
    `${docket}/correction`,
    `${docket}/rewording`,
    `${docket}/withdrawal`,
    `${docket}/reinstatement`,
    `${docket}/complainant/masking`,
  ],
  accused: [`${docket}/accused/:row/removal`],
  docket_step: [
    `${docket}/steps/:step/correction`,
    `${docket}/steps/:step/withdrawal`,
    `${docket}/steps/:step/number`,
    // A procedural step of a case can also be amended or revoked by recording a new step with its own document.
    `${docket}/steps/new/:kind`,
  ],
  docket_bar: [`${docket}/bars/:row/lifting`],
  // Ending an assignment revokes access to the docket at once. The row is kept, because the past access must stay on
  // record.
  docket_duty: [`${docket}/duties/:row/end`, `${docket}/steps/:step/correction`],
  complainant: [`${docket}/complainant/:complainant/correction`],
  custodian: [`${docket}/complainant/custodian`],
  unsealing: {derived: 'The log of each opening of the seal, with the reason stated then. What was seen stays seen.'},
}
