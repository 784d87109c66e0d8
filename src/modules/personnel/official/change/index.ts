// The form that adds an official or corrects a file, and the changes that follow from it.

export {correctionPage, newOfficialPage, storedValues} from './change.page.ts'
export {correctionSections} from './form.page.ts'
export {type Body, circumstancesOf, readOfficialForm} from './form.ts'
export {type Correction, changesByKind, planCorrection} from './plan.ts'
export {changeSchema} from './step.ts'
