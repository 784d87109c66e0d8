// The form that adds an official or corrects a file, and the changes that follow from it.

export {type PersonnelFileCard, cardFormPath, cardsToShow, fillOmittedCardFields, listFieldsOutsideCards} from './cards.ts'
export {officialCorrectionPage, newOfficialPage, toOfficialFormValues, officialUnitOptions} from './change.page.ts'
export {type OfficialFormBody, type ParsedOfficialForm, readOfficialForm} from './form.ts'
export {officialContactFields, officialCorrectionSections, collectSectionFields, newOfficialSections, personalDetailFields} from './official.fields.ts'
export {type OfficialCorrectionPlan, groupDatedChangeInputs, planOfficialCorrection} from './plan.ts'
export {datedChangeSchema} from './step.ts'
export {readPostHolding} from './vacated-post.store.ts'
