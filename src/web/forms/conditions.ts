// Shows a form field only while another field has a certain value, without JavaScript. Each such condition gets a
// number, which is put on the dependent field and on the options that reveal it. `conditions.css` shows the field when
// an option with the same number is selected.

/**
 * Shows a field only while another `field` (a select, radio group or checkbox) has one of the values in `is`. A ticked
 * checkbox has the value `yes`.
 */
export type VisibilityCondition = {field: string; is: readonly string[]}

/**
 * The maximum number of visibility conditions per form, because `conditions.css` has one rule for each. Fields with
 * further conditions are always shown.
 */
const maxConditions = 8

const conditionKey = ({field, is}: VisibilityCondition): string => JSON.stringify([field, is])

/**
 * Gives a number to each distinct `shownIf` condition of a form's fields. A condition is ignored if it depends on a
 * field that the form does not have.
 */
export function assignVisibilityConditionNumbers(
  fields: readonly {name: string; shownIf?: VisibilityCondition | undefined}[],
) {
  const names = new Set(fields.map(({name}) => name))
  const declared = fields.flatMap(({shownIf}) => (shownIf && names.has(shownIf.field) ? shownIf : []))
  const conditions = [...new Map(declared.map((each) => [conditionKey(each), each])).values()].slice(0, maxConditions)
  return {
    /**
     * Returns the position, from 1, of a field's show/hide condition among the form's conditions. Returns null for a
     * field that is always shown.
     */
    numberOf: (condition: VisibilityCondition | undefined): number | null =>
      (condition && conditions.map(conditionKey).indexOf(conditionKey(condition)) + 1) || null,
    /**
     * Finds the visibility conditions that hold when the field `name` has `value`. Returns their numbers as a string
     * such as '1 3', or null if none holds.
     */
    metBy: (name: string, value: string): string | null =>
      conditions.flatMap(({field, is}, index) => (field === name && is.includes(value) ? index + 1 : [])).join(' ') ||
      null,
  }
}

export type NumberedVisibilityConditions = ReturnType<typeof assignVisibilityConditionNumbers>
