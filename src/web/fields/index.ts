// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {buildFieldError, withCrossChecks} from './cross-checks.ts'
export {
  checkboxFlag,
  choice,
  multipleChoiceSchema,
  optionalBaht,
  optionalChoice,
  optionalIdentifierNumber,
  optionalText,
  optionalThaiDate,
  optionalTickedValues,
  optionalWholeNumber,
  optionalYesNo,
  requiredBaht,
  requiredIdentifierNumber,
  requiredLineList,
  requiredText,
  requiredTickedIds,
  textWithTabsSchema,
  thaiDate,
  wholeNumber,
} from './fields.ts'
export {zodErrorToFieldErrors} from './zod-problems.ts'
