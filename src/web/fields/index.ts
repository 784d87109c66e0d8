// The schemas that read what people type into a field. They load nothing of the web server, so workers use them too.
export {buildFieldError, withCrossChecks} from './cross-checks.ts'
export {
  checkboxFlag,
  choice,
  multipleChoiceSchema,
  optionalBaht,
  optionalCheckboxValuesSchema,
  optionalChoice,
  optionalIdentifierNumber,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  optionalYesNo,
  requiredBaht,
  requiredCheckboxIdsSchema,
  requiredIdentifierNumber,
  requiredLineList,
  requiredText,
  textWithTabsSchema,
  thaiDate,
  wholeNumber,
} from './fields.ts'
export {zodErrorToFieldErrors} from './zod-problems.ts'
