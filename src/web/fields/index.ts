// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {problemAt, withCrossChecks} from './cross-checks.ts'
export {
  baht,
  checkboxFlag,
  choice,
  choices,
  numberText,
  optionalBaht,
  optionalChoice,
  optionalNumberText,
  optionalText,
  optionalThaiDate,
  optionalTickedValues,
  optionalWholeNumber,
  optionalYesNo,
  requiredLineList,
  requiredText,
  requiredTickedIds,
  textWithTabs,
  thaiDate,
  wholeNumber,
} from './fields.ts'
export {zodProblems} from './zod-problems.ts'
