export const forecastJob = 'compliance.forecast'

/** How many days ahead the forecast looks by default. */
export const defaultForecastDays = 90

export const maxForecastDays = 366

/** The most records whose forecast a page may have to recalculate. With more, the check recalculates them. */
export const maxStaleRecords = 1000
