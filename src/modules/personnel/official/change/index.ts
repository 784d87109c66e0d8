// The form that adds an official or corrects a file, and the changes that follow from it.

export {type Card, cardFormPath, cardsToShow, completeBody, fieldsOutside} from './cards.ts'
export {correctionPage, newOfficialPage, storedValues, unitChoices} from './change.page.ts'
export {type Body, type FormRead, readOfficialForm} from './form.ts'
export {contact, correctionSections, fieldsOf, newSections, person} from './official.fields.ts'
export {type Correction, changesByKind, planCorrection} from './plan.ts'
export {changeSchema} from './step.ts'
export {readPostHolding} from './vacated-post.store.ts'
