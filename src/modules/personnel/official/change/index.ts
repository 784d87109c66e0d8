// The form that adds an official or corrects a file, and the changes that follow from it.

export {
  fileSectionCorrectionPath,
  fillOmittedFileSectionFields,
  listFieldsOutsideFileSections,
  listFileSectionsToEdit,
  type PersonnelFileSectionName,
} from './cards.ts'
export {newOfficialPage, officialCorrectionPage, officialUnitOptions, toOfficialFormValues} from './change.page.ts'
export {type OfficialFormBody, type ParsedOfficialForm, readOfficialForm} from './form.ts'
export {
  collectSectionFields,
  fieldNamesByFileSection,
  newOfficialSections,
  officialContactFields,
  officialCorrectionSections,
  personalDetailFields,
} from './official.fields.ts'
export {groupDatedChangeInputs, type OfficialCorrectionPlan, planOfficialCorrection} from './plan.ts'
export {listReplacedValueQuestions} from './replaced-values.ts'
export {datedChangeSchema, officialHistoryEditTypes} from './step.ts'
export {describePositionVacancyEffect} from './vacated-post.store.ts'
