// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {problemAt, withCrossChecks} from './cross-checks.ts'
export {
  optionalYesNo,
  optionalTickedValues,
  baht,
  choice,
  choices,
  checkboxFlag,
  numberText,
  optionalBaht,
  optionalChoice,
  optionalNumberText,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  requiredText,
  thaiDate,
  requiredTickedIds,
  wholeNumber,
  textWithTabs,
  requiredLineList,
} from './fields.ts'
export {zodProblems} from './zod-problems.ts'
