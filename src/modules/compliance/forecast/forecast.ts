export const forecastJob = 'compliance.forecast'

/** How many days ahead the forecast looks by default. */
export const usualDays = 90

export const mostDays = 366
