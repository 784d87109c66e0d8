import type {CorrectedBy} from './corrected-by.ts'

const docket = '/integrity/dockets/:id'

/** `test/modules/integrity/every-step.http.test.ts` tries the forms of `docket_step` on every kind of step. */
export const integrityCorrections: Record<string, CorrectedBy> = {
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
    // the amending and the revoking paper
    `${docket}/steps/new/:kind`,
  ],
  docket_bar: [`${docket}/bars/:row/lifting`],
  // ending closes the docket at once; that it was open to him must stay on record
  docket_duty: [`${docket}/duties/:row/end`, `${docket}/steps/:step/correction`],
  complainant: [`${docket}/complainant/:complainant/correction`],
  custodian: [`${docket}/complainant/custodian`],
  unsealing: {derived: 'The log of each opening of the seal, with the reason stated then. What was seen stays seen.'},
}
