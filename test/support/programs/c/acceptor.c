/* A correct acceptor. It reads just enough JSON for the lines that the check writes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char line[4096];

/* The text of a field's value, if that is a number or a string. */
static void field(const char *name, char *value) {
  char key[32];
  sprintf(key, "\"%s\":", name);
  const char *start = strstr(line, key);
  value[0] = '\0';
  if (start != NULL) sscanf(start + strlen(key), "%255[^,}]", value);
}

int main(void) {
  char type[256], from[256], n[256], promised[256], voted[256], vote[256], accepted[600];
  while (fgets(line, sizeof line, stdin) != NULL) {
    field("type", type);
    field("from", from);
    field("n", n);
    int isInit = strcmp(type, "\"init\"") == 0;
    if (isInit) {
      field("promised", promised);
      field("n", voted);
      field("value", vote);
    }
    if (isInit || atoll(n) < atoll(promised)) {
      puts("{}");
    } else {
      int isAccept = strcmp(type, "\"accept\"") == 0;
      strcpy(promised, n);
      if (isAccept) {
        strcpy(voted, n);
        field("value", vote);
      }
      if (voted[0] == '\0') strcpy(accepted, "null");
      else sprintf(accepted, "{\"n\":%s,\"value\":%s}", voted, vote);
      printf("{\"store\":{\"promised\":%s,\"accepted\":%s},", promised, accepted);
      printf("\"send\":[{\"to\":%s,\"n\":%s,", from, n);
      if (isAccept) printf("\"type\":\"accepted\",\"value\":%s}]}\n", vote);
      else printf("\"type\":\"promise\",\"accepted\":%s}]}\n", accepted);
    }
    fflush(stdout);
  }
}
