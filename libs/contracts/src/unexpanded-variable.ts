/** Also `${NAME:-default}` of shells, and `${{ secrets.NAME }}` of CI systems. */
const variable = /\$\{(?:\{ ?)?[A-Za-z_][^{}]*\}/;

/** Whether a text has a `${NAME}`, which its author expected some program to replace. */
export const hasUnexpandedVariable = (text: string): boolean => variable.test(text);
